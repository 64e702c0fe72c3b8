package io.usher.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.rpc.Code;
import io.usher.node.cli.ExitCode;
import io.usher.node.command.FakeBroker.Asked;
import io.usher.proto.v1.AddBrokerRequest;
import io.usher.proto.v1.AddBrokerResponse;
import io.usher.proto.v1.Broker;
import io.usher.proto.v1.GetBrokerRequest;
import io.usher.proto.v1.GetBrokerResponse;
import io.usher.proto.v1.RemoveBrokerRequest;
import io.usher.proto.v1.RemoveBrokerResponse;
import io.usher.proto.v1.UpdateBrokerRequest;
import io.usher.proto.v1.UpdateBrokerResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One broker in the place of another. */
class BrokerReplacementTest {

    private final FakeBroker broker = new FakeBroker();

    @BeforeEach
    void answerChanges() {
        broker.answer(
                "AddBroker",
                AddBrokerResponse.newBuilder()
                        .setState(AddBrokerResponse.State.STATE_VOTING)
                        .build());
        broker.answer("UpdateBroker", UpdateBrokerResponse.getDefaultInstance());
        broker.answer("RemoveBroker", RemoveBrokerResponse.getDefaultInstance());
    }

    @AfterEach
    void close() {
        broker.close();
    }

    /** Without a vote where a standby has taken that of the old one: there would be one too many. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theNewBrokerVotesWhereTheOldOneDoes(boolean standby) {
        broker.answer("GetBroker", old(standby));

        replace();

        assertThat(asked())
                .filteredOn(method -> !method.equals("GetBroker"))
                .containsExactly("AddBroker", "RemoveBroker");
        AddBrokerRequest added = latest(AddBrokerRequest.class);
        assertThat(added.getBrokerId()).isEqualTo("b6");
        assertThat(added.getStandby()).isEqualTo(standby);
        assertThat(latest(RemoveBrokerRequest.class).getName()).isEqualTo("brokers/b3");
    }

    @Test
    void theNewBrokerLosesItsVoteWhenAStandbyStepsInWhileItCatchesUp() {
        broker.answer("GetBroker", GetBrokerRequest.class, request -> old(asked().contains("AddBroker")));

        replace();

        assertThat(asked()).containsExactly("GetBroker", "AddBroker", "GetBroker", "UpdateBroker", "RemoveBroker");
        assertThat(latest(AddBrokerRequest.class).getStandby()).isFalse();
        UpdateBrokerRequest updated = latest(UpdateBrokerRequest.class);
        assertThat(updated.getBroker().getName()).isEqualTo("brokers/b6");
        assertThat(updated.getBroker().getStandby()).isTrue();
        assertThat(updated.getUpdateMask().getPathsList()).containsExactly("standby");
    }

    /** It stepped in for the old one, or an attempt that was interrupted gave it a vote. */
    @Test
    void aNewBrokerThatVotesAlreadyKeepsItsVote() {
        broker.answer("GetBroker", old(true));
        broker.refuse("AddBroker", Code.FAILED_PRECONDITION, "BROKER_NOT_STANDBY", "broker b6 has a vote");

        replace();

        assertThat(asked()).endsWith("AddBroker", "RemoveBroker");
    }

    /** The site was founded with it, and it never came up: it has a vote and nothing else. */
    @Test
    void aBrokerThatNeverRegisteredCanBeReplaced() {
        broker.refuse("GetBroker", Code.NOT_FOUND, "BROKER_NOT_FOUND", "broker b3 does not exist");

        replace();

        assertThat(latest(AddBrokerRequest.class).getStandby()).isFalse();
        assertThat(asked()).doesNotContain("UpdateBroker").endsWith("RemoveBroker");
        assertThat(latest(RemoveBrokerRequest.class).getValidateOnly()).isFalse();
    }

    private void replace() {
        Run run = Run.against(broker, "broker", "replace", "b3", "--with", "b6", "--yes");
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
    }

    private static GetBrokerResponse old(boolean standby) {
        return GetBrokerResponse.newBuilder()
                .setBroker(Broker.newBuilder().setName("brokers/b3").setStandby(standby))
                .build();
    }

    private List<String> asked() {
        return broker.asked().stream().map(Asked::method).toList();
    }

    private <Q extends Message> Q latest(Class<Q> type) {
        return broker.asked().stream()
                .map(Asked::request)
                .filter(type::isInstance)
                .map(type::cast)
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }
}
