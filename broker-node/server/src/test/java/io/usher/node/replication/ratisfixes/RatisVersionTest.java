package io.usher.node.replication.ratisfixes;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RatisVersionTest {

    /** Fails when the build moves to another Ratis: check the workarounds, then change the supported version. */
    @Test
    void acceptsTheRatisOfThisBuild() {
        assertThatCode(RatisVersion::requireSupported).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ratis-common", "ratis-server-api", "ratis-server", "ratis-grpc"})
    void refusesOneJarOfAnotherVersion(String artifact) {
        ClassLoader replaced = new ClassLoader(RatisVersionTest.class.getClassLoader()) {
            @Override
            public InputStream getResourceAsStream(String name) {
                return name.contains("/" + artifact + "/")
                        ? new ByteArrayInputStream("version=9.9.9".getBytes(StandardCharsets.UTF_8))
                        : super.getResourceAsStream(name);
            }
        };

        assertThatThrownBy(() -> RatisVersion.requireSupported(replaced))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("requires Apache Ratis " + RatisVersion.SUPPORTED)
                .hasMessageContaining(artifact + " is 9.9.9")
                .hasMessageContaining("restore the jars");
    }

    @Test
    void refusesJarsThatDoNotStateTheirVersion() {
        assertThatThrownBy(() -> RatisVersion.requireSupported(ClassLoader.getPlatformClassLoader()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("ratis-common is unknown");
    }
}
