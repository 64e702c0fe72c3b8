package io.usher.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.usher.node.broker.config.ServerConfig;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A broker goes on with the storage directory that a broker of a released commit left. */
class KeptStoreTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void aBrokerStartsOnItAndServesWhatWasThere(KeptFiles kept) throws Exception {
        kept.unpackStore(directory.resolve("b1"));

        try (LoneBroker broker = LoneBroker.startServing(harbour())) {
            for (String kind : List.of("pool", "resource", "folder")) {
                String service = Character.toUpperCase(kind.charAt(0)) + kind.substring(1);
                String answer = broker.call("usher.v1." + service + "Service/List" + service + "s", "{}")
                        .body();
                assertThat(names(JsonParser.parseString(answer), kind + "s"))
                        .isNotEmpty()
                        .isEqualTo(names(kept.json(kind + "-list.json"), kind + "s"));
            }
        }
    }

    private ServerConfig harbour() throws Exception {
        ServerConfig base = LoneBroker.config(directory, LoneBroker.freePorts(), false);
        return new ServerConfig(
                "harbour",
                base.brokerId(),
                base.storage(),
                base.api(),
                base.security(),
                base.group(),
                base.election(),
                base.snapshots(),
                base.limits(),
                base.pingInterval(),
                base.monitoring(),
                base.notifications(),
                List.of(),
                base.logLevel());
    }

    private static List<String> names(JsonElement answer, String collection) {
        return answer.getAsJsonObject().getAsJsonArray(collection).asList().stream()
                .map(one -> one.getAsJsonObject().get("name").getAsString())
                .toList();
    }
}
