package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.node.cli.ExitCode;
import io.usher.proto.v1.Action;
import io.usher.proto.v1.ListActionsRequest;
import io.usher.proto.v1.ListActionsResponse;
import io.usher.proto.v1.RequestActionsResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Actions on more sessions than one command takes: nobody believes that all of it was done. */
class ActionRequestTest {

    private final FakeBroker broker = new FakeBroker()
            .answer(
                    "RequestActions",
                    RequestActionsResponse.newBuilder()
                            .setBatch("7-0")
                            .setRequestedCount(2)
                            .setLeftCount(6_000)
                            .build())
            .answer("ListActions", ListActionsRequest.class, ActionRequestTest::page);

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "table", "json"})
    void tellsInEveryFormatWhatIsLeft(String format) {
        Run run = Run.against(broker, "session", "log-off", "--pool", "big", "--yes", "-o", format);

        assertThat(run.code()).isEqualTo(ExitCode.PARTLY_DONE);
        assertThat(run.err())
                .isEqualTo("warning: not everything was done: there is no room for 6000 more actions; run the"
                        + " command again for the rest\n");
        assertThat(run.out()).contains("a-7-4096", "a-7-8192");
    }

    @Test
    void tellsOfItBeforehandToo() {
        Run run = Run.against(broker, "session", "log-off", "--pool", "big", "--dry-run");

        assertThat(run.code()).isEqualTo(ExitCode.PARTLY_DONE);
        assertThat(run.err()).contains("not everything would be done: there is no room for 6000 more");
    }

    @Test
    void advisesNobodyToTellTheSameUsersAgain() {
        Run run = Run.against(broker, "session", "message", "--pool", "big", "--text", "We close at ten.");

        assertThat(run.code()).isEqualTo(ExitCode.PARTLY_DONE);
        assertThat(run.err())
                .contains("no room for 6000 more", "'usher schedule create")
                .doesNotContain("run the command again");
    }

    /** One action on each page. */
    private static ListActionsResponse page(ListActionsRequest request) {
        boolean isFirst = request.getPageToken().isEmpty();
        return ListActionsResponse.newBuilder()
                .addActions(Action.newBuilder().setName(isFirst ? "actions/a-7-4096" : "actions/a-7-8192"))
                .setNextPageToken(isFirst ? "more" : "")
                .build();
    }
}
