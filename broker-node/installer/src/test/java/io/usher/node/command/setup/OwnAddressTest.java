package io.usher.node.command.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.InetAddresses;
import io.usher.node.cli.CommandFailedException;
import io.usher.node.wire.LocalAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What others call this machine. */
class OwnAddressTest {

    @TempDir
    private Path root;

    @Test
    void isWhereTheOtherMachineSeesIt() {
        assertThat(OwnAddress.towards("127.0.0.1")).isEqualTo("127.0.0.1");
    }

    @Test
    void isItsOnlyAddressWithoutADefaultRoute() {
        assertThat(OwnAddress.only(List.of(on("fd00::5"), on("10.0.0.5")))).isEqualTo("10.0.0.5");
        assertThatThrownBy(() -> OwnAddress.only(List.of(on("10.0.0.5"), on("10.0.1.5"))))
                .hasMessageContaining("several addresses: 10.0.0.5, 10.0.1.5; give it with --address");
    }

    private static LocalAddress on(String address) {
        return new LocalAddress("eth0", InetAddresses.forString(address));
    }

    @ParameterizedTest
    @CsvSource({"m1,m1", "M1.example.net,m1", "desk_top-2,desktop-2", "-x-,x"})
    void makesAnIdOfTheNameOfTheMachine(String name, String id) throws IOException {
        rename(name);

        assertThat(OwnAddress.id(root)).isEqualTo(id);
    }

    @ParameterizedTest
    @CsvSource({"localhost", "'(none)'", "'---'"})
    void asksForAnIdWhereTheMachineHasNoName(String name) throws IOException {
        rename(name);

        assertThatThrownBy(() -> OwnAddress.id(root))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("give one with --id");
    }

    private void rename(String name) throws IOException {
        Path file = root.resolve("proc/sys/kernel/hostname");
        Files.createDirectories(file.getParent());
        Files.writeString(file, name + "\n");
    }
}
