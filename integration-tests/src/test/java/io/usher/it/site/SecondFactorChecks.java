package io.usher.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.BaseEncoding;
import io.usher.client.SiteClient;
import io.usher.node.factor.SiteKeyFiles;
import io.usher.node.factor.Totp;
import io.usher.node.wire.ConnectionThreads;
import io.usher.node.wire.SignInToken;
import io.usher.proto.v1.CreateChallengeRequest;
import io.usher.proto.v1.CreateSignInRequest;
import io.usher.proto.v1.EnrollSecondFactorRequest;
import io.usher.proto.v1.FactorClient;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.SignIn;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.VerifySecondFactorRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** A user who enrolls an app at one broker, and whose code is replayed at another when that broker is gone. */
final class SecondFactorChecks {

    private static final String USER = "fiona";

    private final SetUpSite site;
    private byte[] secret = new byte[0];
    private long step;

    SecondFactorChecks(SetUpSite site) {
        this.site = site;
    }

    /** With a link, which works whether or not the site requires a factor. */
    void enrollOnceAt(String machine) throws Exception {
        if (secret.length > 0) {
            return;
        }
        String link = SetUpSite.find(
                site.usher("second-factor reset " + USER + " --url https://portal --yes"), "(?<=#enroll=)\\S+");
        try (SiteClient broker = connect(machine)) {
            FactorClient.Builder client = signIn(broker).setLinkSecret(link);
            secret = BaseEncoding.base32()
                    .decode(broker.call(
                                    SecondFactorServiceGrpc.getCreateChallengeMethod(),
                                    CreateChallengeRequest.newBuilder()
                                            .setClient(client)
                                            .setPurpose(CreateChallengeRequest.Purpose.PURPOSE_ENROLL_TOTP)
                                            .build())
                            .getTotpSecret());
            step = Totp.step(Instant.now());
            EnrollSecondFactorRequest request = EnrollSecondFactorRequest.newBuilder()
                    .setClient(client)
                    .setCode(Totp.code(secret, step))
                    .build();
            assertThat(broker.call(SecondFactorServiceGrpc.getEnrollSecondFactorMethod(), request)
                            .getAccepted())
                    .isTrue();
        }
    }

    void awaitKeyAt(String machine) throws IOException {
        SiteKeyFiles keys = new SiteKeyFiles(site.machine(machine).root().resolve("var/lib/usher"));
        await().atMost(Duration.ofMinutes(1)).until(() -> !keys.all().isEmpty());
    }

    void useACodeAt(String machine) throws IOException {
        step = Math.max(step + 1, Totp.step(Instant.now()));
        try (SiteClient broker = connect(machine)) {
            assertThat(isAccepted(broker, step)).isTrue();
        }
    }

    void onlyTheNextCodeWorksAt(String machine) throws IOException {
        try (SiteClient broker = connect(machine)) {
            assertThat(isAccepted(broker, step)).isFalse();
            await().atMost(Duration.ofMinutes(1)).until(() -> Totp.step(Instant.now()) >= step);
            assertThat(isAccepted(broker, Totp.step(Instant.now()) + 1)).isTrue();
        }
    }

    private boolean isAccepted(SiteClient broker, long shown) {
        VerifySecondFactorRequest request = VerifySecondFactorRequest.newBuilder()
                .setClient(signIn(broker))
                .setCode(Totp.code(secret, shown))
                .build();
        return broker.call(SecondFactorServiceGrpc.getVerifySecondFactorMethod(), request)
                .getAccepted();
    }

    private static FactorClient.Builder signIn(SiteClient broker) {
        String token = SignInToken.create();
        broker.call(
                SignInServiceGrpc.getCreateSignInMethod(),
                CreateSignInRequest.newBuilder()
                        .setToken(token)
                        .setSignIn(SignIn.newBuilder().setUser(USER).setMethod(SignIn.Method.METHOD_DIRECTORY))
                        .build());
        return FactorClient.newBuilder().setToken(token);
    }

    /** The local socket has the role of a portal, and leads to this broker only. */
    private SiteClient connect(String machine) throws IOException {
        Path socket = site.machine(machine).root().resolve("run/usher/broker.sock");
        return SiteClient.to("localhost:1")
                .channels(address -> ConnectionThreads.connect(socket).build())
                .timeout(Duration.ofMinutes(1))
                .retryUntilTimeout()
                .build();
    }
}
