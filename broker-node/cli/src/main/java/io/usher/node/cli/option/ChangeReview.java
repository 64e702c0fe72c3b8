package io.usher.node.cli.option;

import com.google.protobuf.Message;
import io.usher.client.CallFailedException;
import io.usher.client.RequestFields;
import io.usher.node.cli.Terminal;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.config.option.RawValue;
import io.usher.proto.v1.Consequence;
import io.usher.proto.v1.ResponseHeader;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Shows the consequences that the broker finds in a command's changes, and gets them confirmed. */
final class ChangeReview implements BrokerClient.Review {

    private final ChangeCommand command;
    private final Set<Consequence> shown = new HashSet<>();
    private Optional<String> question = Optional.empty();

    ChangeReview(ChangeCommand command) {
        this.command = command;
    }

    /** Asks a question of the command before its next change, below the consequences. */
    void askFirst(String text) {
        question = Optional.of(text);
    }

    @Override
    public <Q extends Message, A extends Message> A send(Q request, Function<Q, A> call) {
        Terminal terminal = command.surroundings().terminal();
        if (question.isPresent()) {
            boolean isGrave = show(call.apply(RequestFields.asDryRun(request)));
            Confirmation.ask(terminal, question.get());
            question = Optional.empty();
            return call.apply(isGrave ? confirmed(request) : request);
        }
        try {
            A answer = call.apply(request);
            if (command.isDryRun() || terminal.isInteractive()) {
                show(answer);
            }
            return answer;
        } catch (CallFailedException e) {
            if (!e.reason().equals(Optional.of("CONFIRMATION_REQUIRED"))) {
                throw e;
            }
            // The error has only a part of the list.
            show(call.apply(RequestFields.asDryRun(request)));
            command.confirmation().require(command.spec(), terminal, "has changed nothing", "Make this change?");
            return call.apply(confirmed(request));
        }
    }

    /** Prints the consequences in an answer, and returns whether any needs a confirmation. */
    private synchronized boolean show(Message answer) {
        ResponseHeader header =
                (ResponseHeader) answer.getField(answer.getDescriptorForType().findFieldByName("header"));
        for (Consequence consequence : header.getConsequencesList()) {
            if (shown.add(consequence)) {
                command.printNote((consequence.getNeedsConfirmation() ? "warning" : "note") + ": this change "
                        + RawValue.visible(consequence.getDescription()));
            }
        }
        return header.getConsequencesList().stream().anyMatch(Consequence::getNeedsConfirmation);
    }

    @SuppressWarnings("unchecked") // A message's builder builds the same type.
    private static <Q extends Message> Q confirmed(Q request) {
        return (Q) request.toBuilder()
                .setField(request.getDescriptorForType().findFieldByName("confirm"), true)
                .build();
    }
}
