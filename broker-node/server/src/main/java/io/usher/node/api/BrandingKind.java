package io.usher.node.api;

import io.usher.core.command.Answer;
import io.usher.core.command.Answer.SiteAnswer;
import io.usher.core.command.Command;
import io.usher.core.command.Refusal;
import io.usher.core.command.RefusalReason;
import io.usher.core.command.UpdateBranding;
import io.usher.core.model.LogPosition;
import io.usher.core.model.broker.Branding;
import io.usher.core.model.broker.Site;
import io.usher.core.state.BrokerView;
import io.usher.node.api.call.Update;
import io.usher.node.api.field.FieldChecks;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads and replaces the branding, which shares the etag of the site. */
record BrandingKind() implements Update.Kind<io.usher.proto.v1.Branding> {

    @Override
    public Optional<Update.Versioned<io.usher.proto.v1.Branding>> find(BrokerView view) {
        return view.site().map(site -> new Update.Versioned<>(toProto(site), site.changed()));
    }

    @Override
    public Refusal notFound() {
        return Refusal.of(RefusalReason.SITE_NOT_FOUNDED);
    }

    @Override
    public Command replace(io.usher.proto.v1.Branding given, LogPosition expected) {
        FieldChecks checks = new FieldChecks();
        Supplier<String> title = checks.check("branding.title", () -> Branding.requireTitle(given.getTitle()));
        Supplier<String> logo = checks.check("branding.logo", () -> Branding.requireLogo(given.getLogo()));
        Supplier<String> color = checks.check("branding.color", () -> Branding.requireColor(given.getColor()));
        Supplier<String> notice = checks.check(
                "branding.sign_in_notice",
                () -> Branding.requireNotice(given.getSignInNotice().replace("\r\n", "\n")));
        Supplier<String> helpDesk =
                checks.check("branding.help_desk", () -> Branding.requireHelpDesk(given.getHelpDesk()));
        return checks.result(() -> new UpdateBranding(
                Optional.of(expected),
                new Branding(title.get(), logo.get(), color.get(), notice.get(), helpDesk.get())));
    }

    @Override
    public Optional<io.usher.proto.v1.Branding> answered(Answer answer) {
        return answer instanceof SiteAnswer typed ? Optional.of(toProto(typed.site())) : Optional.empty();
    }

    private static io.usher.proto.v1.Branding toProto(Site site) {
        Branding branding = site.branding().orElse(Branding.NONE);
        return io.usher.proto.v1.Branding.newBuilder()
                .setName("branding")
                .setEtag(site.changed().toString())
                .setTitle(branding.title())
                .setLogo(branding.logo())
                .setColor(branding.color())
                .setSignInNotice(branding.signInNotice())
                .setHelpDesk(branding.helpDesk())
                .build();
    }
}
