package io.usher.node.api.authority;

import com.google.common.base.Suppliers;
import com.google.protobuf.util.Timestamps;
import io.usher.core.command.ConfirmRenewal;
import io.usher.core.decide.authority.Holders;
import io.usher.core.model.authority.NewAuthorities;
import io.usher.core.model.authority.RenewedKey;
import io.usher.core.model.authority.Rotation;
import io.usher.core.model.authority.RotationPhase;
import io.usher.core.model.security.JoinPurpose;
import io.usher.core.state.BrokerView;
import io.usher.node.api.access.VerifiedCertificate;
import io.usher.node.api.call.Call;
import io.usher.node.api.call.ClockCheck;
import io.usher.node.pki.TlsDirectory;
import io.usher.node.replication.Freshness;
import io.usher.node.rotation.ShownHolder;
import io.usher.node.rotation.TrustedAuthorities;
import io.usher.proto.v1.FollowRotationRequest;
import io.usher.proto.v1.FollowRotationResponse;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Tells hosts, gateways and people what a rotation needs of them. Thread-safe. */
final class Followers {

    /** Every host asks every few seconds, so the certificates are not parsed for each. */
    private static final long FILES_KEPT_MILLIS = 1_000;

    private final TlsDirectory directory;
    private final Supplier<TrustedAuthorities> files;
    private final ClockCheck clocks;

    Followers(TlsDirectory directory, ClockCheck clocks) {
        this.directory = directory;
        this.clocks = clocks;
        files = Suppliers.memoizeWithExpiration(
                () -> TrustedAuthorities.in(directory), FILES_KEPT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * @param isUnrecorded whether the site has yet to record the key of the caller
     * @param isAwaited whether the rotation waits for the caller
     */
    private record Standing(Optional<Rotation> latest, boolean isUnrecorded, boolean isAwaited) {

        static Standing of(BrokerView view, Optional<ShownHolder> caller) {
            Optional<Rotation> latest = view.security().rotations().latest();
            if (caller.isEmpty()) {
                return new Standing(latest, false, false);
            }
            boolean isKnown = caller.get().isOneOf(new Holders(view, view.now()));
            boolean isAwaited = isKnown
                    && latest.filter(now -> now.phase() == RotationPhase.CLIENTS)
                            .isPresent()
                    && !view.security().rotations().hasRenewed(caller.get().keySha256());
            return new Standing(latest, !isKnown, isAwaited);
        }
    }

    CompletionStage<FollowRotationResponse> follow(Call call, FollowRotationRequest request) {
        TrustedAuthorities trusted = files.get();
        // Never cached: a command asks only once after the end of a rotation, and must not keep the old CA.
        String authorities = TrustedAuthorities.text(directory);
        Optional<ShownHolder> caller =
                VerifiedCertificate.current().filter(trusted::haveIssued).flatMap(ShownHolder::of);
        if (request.hasClockTime() && Timestamps.isValid(request.getClockTime())) {
            caller.filter(holder -> holder.purpose() != JoinPurpose.USER)
                    .ifPresent(machine -> clocks.reported(
                            machine.purpose().name().toLowerCase(Locale.ROOT) + " " + machine.name(),
                            Instant.ofEpochMilli(Timestamps.toMillis(request.getClockTime()))));
        }
        return call.read(Freshness.STALE, view -> Standing.of(view, caller)).thenCompose(found -> {
            Standing standing = found.value();
            boolean isRotating =
                    standing.latest().filter(Rotation::isInProgress).isPresent();
            // A broker whose files are behind the log must not hand out the old CA alone.
            boolean issuesFromNew = standing.latest()
                    .flatMap(Rotation::authorities)
                    .map(NewAuthorities::forClients)
                    .filter(trusted.issuerSha256()::equals)
                    .isPresent();
            boolean hasNew = issuesFromNew && request.getAuthoritySha256().equals(trusted.issuerSha256());
            FollowRotationResponse response = FollowRotationResponse.newBuilder()
                    .setHeader(call.header(found))
                    .setAuthority(issuesFromNew ? authorities : "")
                    // A renewal records the key, without which the next rotation would lock the caller out.
                    .setRenew(isRotating ? caller.isPresent() && issuesFromNew && !hasNew : standing.isUnrecorded())
                    .setRotating(isRotating)
                    .build();
            return hasNew && standing.isAwaited()
                    ? call.submit(
                                    new ConfirmRenewal(
                                            new RenewedKey(caller.orElseThrow().keySha256())),
                                    "")
                            .thenApply(committed -> response)
                    : CompletableFuture.completedFuture(response);
        });
    }
}
