package io.usher.node.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.usher.proto.v1.SaveBackupResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The one stream that is served without gRPC. */
class BackupOverHttpTest {
    private static final String SAVE = "usher.v1.BackupService/SaveBackup";
    private static final SaveBackupResponse STRETCH = SaveBackupResponse.newBuilder()
            .setStretch(SaveBackupResponse.Stretch.newBuilder().setData(ByteString.copyFrom(new byte[64 << 10])))
            .build();

    private HttpSite site;

    @BeforeEach
    void open() throws IOException {
        site = new HttpSite(Duration.ofSeconds(30), "office");
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void refusesAMalformedRequestAsAnyCallDoes() throws Exception {
        HttpResponse<String> refused = site.call(SAVE, "{\"noSuchField\": 1}");

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("invalid_argument", "noSuchField");
    }

    @Test
    void endsABrokenBackupWithItsError() throws Exception {
        site.backups.set(client -> {
            client.onNext(STRETCH);
            client.onError(Status.ABORTED.asRuntimeException());
        });

        HttpResponse<String> broken = site.call(SAVE, "{}");

        assertThat(broken.headers().firstValue("cache-control")).contains("no-store");
        assertThat(broken.body().split("\u001e", -1))
                .satisfiesExactly(
                        start -> assertThat(start).isEmpty(),
                        part -> assertThat(part).contains("stretch"),
                        last -> assertThat(last).contains("aborted"));
    }

    @Test
    void sendsAnEndlessBackupUntilTheClientLeaves() throws Exception {
        AtomicBoolean isCancelled = new AtomicBoolean();
        site.backups.set(client -> {
            client.setOnCancelHandler(() -> isCancelled.set(true));
            client.setOnReadyHandler(() -> client.onNext(STRETCH));
            client.onNext(STRETCH);
        });

        try (InputStream body = site.stream(SAVE)) {
            assertThat(body.readNBytes(4 << 20)).hasSize(4 << 20);
        }

        await().atMost(Duration.ofMinutes(1)).untilTrue(isCancelled);
    }
}
