package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.usher.node.wire.SignInToken;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real broker used without gRPC, from the first pool to a user's session. */
class CallsOverHttpTest {

    @Test
    void aUserGetsASession(@TempDir Path directory) throws Exception {
        try (LoneBroker broker = LoneBroker.startServing(directory)) {
            assertThat(broker.call("usher.v1.PoolService/CreatePool", "{\"poolId\": \"office\"}")
                            .statusCode())
                    .isEqualTo(200);
            broker.register("h1", "office");
            String desk = "{\"resourceId\": \"desk\", \"resource\": {\"kind\": \"KIND_DESKTOP\", \"pools\":"
                    + " [\"pools/office\"]}}";
            assertThat(broker.call("usher.v1.ResourceService/CreateResource", desk)
                            .statusCode())
                    .isEqualTo(200);

            HttpResponse<String> assigned = broker.call(
                    "usher.v1.SessionService/AssignSession", "{\"user\": \"ann\", \"resource\": \"resources/desk\"}");

            assertThat(assigned.statusCode()).isEqualTo(200);
            assertThat(new ObjectMapper()
                            .readTree(assigned.body())
                            .findValue("endpoint")
                            .asText())
                    .isEqualTo("h1:3389");
            aPersonWhoIsSignedInIsNotTheLocalAdministrator(broker);
        }
    }

    private static void aPersonWhoIsSignedInIsNotTheLocalAdministrator(LoneBroker broker) throws Exception {
        String token = SignInToken.create();
        broker.call(
                "usher.v1.SignInService/CreateSignIn",
                "{\"token\": \"" + token + "\", \"signIn\": {\"user\": \"ann\", \"method\": \"METHOD_DIRECTORY\"}}");

        HttpResponse<String> pools =
                broker.call("usher.v1.PoolService/ListPools", "{}", "Authorization", "Bearer " + token);

        assertThat(pools.statusCode()).isEqualTo(403);
        assertThat(pools.body()).contains("user:ann with no role");
    }
}
