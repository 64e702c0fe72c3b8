package io.usher.node.api.security;

import io.usher.core.command.Answer;
import io.usher.core.command.Answer.SiteAnswer;
import io.usher.core.command.Command;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.UpdateSecuritySettings;
import io.usher.core.model.LogPosition;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Update;
import io.usher.node.api.field.FieldChecks;
import io.usher.node.wire.AlwaysOn;
import io.usher.node.wire.SettingKey;
import io.usher.proto.v1.SecuritySettings;
import io.usher.proto.v1.UpdateSecuritySettingsRequest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and replaces the security settings, which share the etag of the site. */
public record SecuritySettingsKind() implements Update.Kind<SecuritySettings> {

    @Override
    public Optional<Update.Versioned<SecuritySettings>> find(BrokerView view) {
        return view.site().map(site -> new Update.Versioned<>(SecuritySettingsMapping.toProto(site), site.changed()));
    }

    /** Returns a warning for each value that the site has chosen instead of the requested one. */
    public static List<String> ignored(UpdateSecuritySettingsRequest request, SecuritySettings result) {
        return Stream.concat(keptOn(request, result), enrollmentEnd(request, result))
                .toList();
    }

    private static Stream<String> enrollmentEnd(UpdateSecuritySettingsRequest request, SecuritySettings result) {
        List<String> paths = request.getUpdateMask().getPathsList();
        boolean isChosenBySite = result.getSecondFactorRequired()
                && result.hasEnrollEndTime()
                && !request.getSecuritySettings().hasEnrollEndTime()
                && (paths.contains("second_factor_required") || paths.contains("enroll_end_time"));
        return isChosenBySite
                ? Stream.of("from "
                        + Instant.ofEpochSecond(result.getEnrollEndTime().getSeconds())
                        + ", users need a link from the help desk to enroll a second factor; for another date, run"
                        + " 'usher site config set security.enroll-until=DATE'")
                : Stream.empty();
    }

    private static Stream<String> keptOn(UpdateSecuritySettingsRequest request, SecuritySettings result) {
        return SettingKey.accepted(SecuritySettings.getDescriptor()).stream()
                .filter(key -> key.isAlwaysOn()
                        && request.getUpdateMask()
                                .getPathsList()
                                .contains(key.field().getName()))
                .filter(key -> key.valueIn(result).equals(true)
                        && key.valueIn(request.getSecuritySettings()).equals(false))
                .map(key -> AlwaysOn.notice(key.name()));
    }

    @Override
    public Refusal notFound() {
        return Refusal.of(RefusalReason.SITE_NOT_FOUNDED);
    }

    @Override
    public Command replace(SecuritySettings contents, LogPosition expected) {
        FieldChecks checks = new FieldChecks();
        var settings = SecuritySettingsMapping.read(checks, contents);
        return checks.result(() -> new UpdateSecuritySettings(Optional.of(expected), settings.get()));
    }

    @Override
    public Optional<SecuritySettings> answered(Answer answer) {
        return answer instanceof SiteAnswer typed
                ? Optional.of(SecuritySettingsMapping.toProto(typed.site()))
                : Optional.empty();
    }
}
