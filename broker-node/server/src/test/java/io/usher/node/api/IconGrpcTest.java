package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.usher.core.model.resource.Icon;
import io.usher.proto.v1.CreateResourceRequest;
import io.usher.proto.v1.ListUserResourcesRequest;
import io.usher.proto.v1.ListUserResourcesResponse;
import io.usher.proto.v1.Resource;
import io.usher.proto.v1.UserResource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The pictures of resources, as a portal reads them. */
class IconGrpcTest {

    private final ApiFixture api = new ApiFixture().furnish();

    IconGrpcTest() {}

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void manyLargePicturesComeInPagesThatAGatewayAccepts() {
        String largest = png(Icon.MAX_BYTES);
        IntStream.range(0, 60).forEach(n -> publish("writer" + n, largest));

        List<UserResource> all = new ArrayList<>();
        ListUserResourcesRequest.Builder request =
                ListUserResourcesRequest.newBuilder().setUser("anna");
        do {
            ListUserResourcesResponse page = api.resources().listUserResources(request.build());
            assertThat(page.getSerializedSize()).isLessThan(1 << 20);
            all.addAll(page.getResourcesList());
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());

        assertThat(all)
                .filteredOn(resource -> resource.getIcon().equals(largest))
                .hasSize(60)
                .extracting(UserResource::getCommandLine)
                .containsOnly("lowriter");
    }

    @Test
    void hashesStandForPicturesOnRequest() {
        String largest = png(Icon.MAX_BYTES);
        IntStream.range(0, 60).forEach(n -> publish("writer" + n, largest));
        publish("mail", "mail");

        ListUserResourcesResponse page = api.resources()
                .listUserResources(ListUserResourcesRequest.newBuilder()
                        .setUser("anna")
                        .setHashIcons(true)
                        .build());

        String hash =
                Hashing.sha256().hashString(largest, StandardCharsets.UTF_8).toString();
        assertThat(page.getResourcesList())
                .filteredOn(UserResource::getIconSha256, hash)
                .hasSize(60);
        assertThat(page.getResourcesList()).extracting(UserResource::getIcon).containsOnly("", "mail");
    }

    @Test
    void refusesWhatIsNoSmallPng() {
        for (String icon : List.of(
                png(Icon.MAX_BYTES + 1),
                png(3),
                png(99) + "\"",
                "https://example.org/a.png",
                "data:image/svg+xml;base64,AAAA")) {
            assertThat(Errors.of(() -> publish("writer", icon)).reason()).isEqualTo("INVALID_FIELD");
        }
    }

    private static String png(int bytes) {
        byte[] picture = Arrays.copyOf(HexFormat.of().parseHex("89504e470d0a1a0a"), bytes);
        return "data:image/png;base64," + Base64.getEncoder().encodeToString(picture);
    }

    private void publish(String id, String icon) {
        api.resources()
                .createResource(CreateResourceRequest.newBuilder()
                        .setResourceId(id)
                        .setResource(Resource.newBuilder()
                                .setKind(Resource.Kind.KIND_APPLICATION)
                                .setCommandLine("lowriter")
                                .addPools("pools/office")
                                .setIcon(icon))
                        .build());
    }
}
