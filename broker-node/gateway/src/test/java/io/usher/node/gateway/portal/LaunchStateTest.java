package io.usher.node.gateway.portal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.usher.node.gateway.portal.rdp.ChannelRules;
import io.usher.proto.v1.Session;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaunchStateTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            PENDING      | state: STATE_DISCONNECTED fence: '7'
            CONNECTED    | state: STATE_ACTIVE fence: '7' ticket_redeemed: true
            DISCONNECTED | state: STATE_DISCONNECTED fence: '7' ticket_redeemed: true
            TAKEN_OVER   | state: STATE_ACTIVE fence: '9' ticket_redeemed: true
            ENDING       | state: STATE_ACTIVE fence: '7' pending_action: ACTION_LOG_OFF
            ENDED        | state: STATE_ENDED fence: '7' host_key: 'xrdp-10'
            NOT_STARTED  | state: STATE_ENDED fence: '7'
            NOT_STARTED  | state: STATE_ENDED fence: '7' host_key: 'arriving-s-7-0'
            HOST_LOST    | state: STATE_LOST fence: '7'
            """)
    void followsFromTheSession(LaunchState expected, String session) throws TextFormat.ParseException {
        Launch launch = new Launch(
                "sessions/s-7-0",
                "7",
                "ticket",
                List.of("h1:3389"),
                new LaunchTerms("", new ChannelRules(Set.of(), true, false)),
                true);

        assertThat(LaunchState.of(launch, TextFormat.parse(session, Session.class)))
                .isEqualTo(expected);
    }
}
