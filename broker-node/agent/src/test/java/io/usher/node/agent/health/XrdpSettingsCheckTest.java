package io.usher.node.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.agent.session.XrdpConfiguration;
import io.usher.node.files.XrdpSettings;
import io.usher.proto.v1.HostCheckResult.Step;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class XrdpSettingsCheckTest {
    /** Stands for both files, whose keys differ. */
    private static final String RIGHT = """
            [Globals]
            fork=true
            port=tcp://127.0.0.1:3390
            runtime_user=xrdp
            runtime_group=xrdp
            security_layer=tls
            use_fastpath=both
            autorun=
            [Channels]
            cliprdr=true
            usher=true
            [Xorg]
            username=ask
            password=ask
            port=-1
            [vnc]
            ip=192.0.2.1
            [Security]
            AllowRootLogin=false
            TerminalServerUsers=tsusers
            AlwaysGroupCheck=false
            RestrictInboundClipboard=none
            SessionSockdirGroup=xrdp
            [Sessions]
            KillDisconnected=false
            IdleTimeLimit=0
            Policy=Default
            [Logging]
            LogLevel=INFO
            """;

    @Test
    void passesWhatSetupLeaves() {
        assertThat(steps(RIGHT)).extracting(Step::getResult).containsExactly(Step.Result.RESULT_OK);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fork=true                | #fork=true                   | without fork=true in xrdp.ini
            use_fastpath=both        | use_fastpath=none            | browser tabs do not work
            tcp://127.0.0.1:3390     | tcp://.:3390 3391            | lets clients bypass the agent
            security_layer=tls       | security_layer=negotiate     | without TLS
            autorun=                 | tls_pms_log_file=/tmp/keys   | writes the keys
            autorun=                 | autorun=vnc                  | session type, vnc, does not start
            username=ask             | username=kiosk               | session type, Xorg, does not start
            ip=192.0.2.1             | ip=ASK                       | connect to other machines (vnc)
            runtime_user=xrdp        | runtime_user=                | 0.10.7 and later do not start
            SessionSockdirGroup=xrdp | SessionSockdirGroup=root     | may reach no desktop
            AllowRootLogin=false     | AllowRootLogin=yes           | log on as root
            AlwaysGroupCheck=false   | AlwaysGroupCheck=true        | nobody can log on
            KillDisconnected=false   | KillDisconnected=1           | KillDisconnected in sesman.ini overrules
            IdleTimeLimit=0          | IdleTimeLimit=600            | IdleTimeLimit in sesman.ini overrules
            Policy=Default           | Policy=UBD                   | get an empty desktop
            LogLevel=INFO            | LogLevel=ERROR               | failed logons go unnoticed
            """)
    void namesEachWrongKey(String right, String wrong, String detail) {
        assertThat(steps(RIGHT.replace(right, wrong))).singleElement().satisfies(step -> {
            assertThat(step.getResult()).isEqualTo(Step.Result.RESULT_WARNING);
            assertThat(step.getDetail()).contains(detail);
        });
    }

    @Test
    void namesTheGroupThatUsersNeed() {
        assertThat(steps(RIGHT.replace("tsusers", "staff")))
                .extracting(Step::getDetail)
                .containsExactly("only members of the group staff can log on");
    }

    @ParameterizedTest
    @CsvSource({
        "usher=true, usher=false, xrdp.ini does not allow it",
        "autorun=, allow_channels=false, restricts the clipboard",
        "Clipboard=none, Clipboard=file, restricts the clipboard"
    })
    void saysWhyTabsHaveNoChannel(String right, String wrong, String detail) {
        assertThat(TabChannelCheck.of(files(RIGHT.replace(right, wrong))).getDetail())
                .contains(detail);
    }

    private static List<Step> steps(String text) {
        return XrdpSettingsCheck.steps(files(text), "staff"::equals);
    }

    private static XrdpConfiguration files(String text) {
        return new XrdpConfiguration(XrdpSettings.parse(text), XrdpSettings.parse(text));
    }
}
