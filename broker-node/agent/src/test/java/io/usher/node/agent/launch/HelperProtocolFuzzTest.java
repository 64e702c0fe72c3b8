package io.usher.node.agent.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.usher.core.model.Identifier;
import io.usher.node.testing.FuzzTarget;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What any user can send to the agent's socket for session helpers. */
class HelperProtocolFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() {
        return List.of("""
        {"type":"state","display":10,"handled":"100-0","starting":["editor"],"running":["a","b"],
        "failure":{"launch":"100-0","resource":"ledger","exitCode":127,"error":"a\\u001b \\ud83d\\ude00"}}
        """.getBytes(UTF_8));
    }

    @Override
    protected boolean accepts(byte[] input) {
        Optional<HelperState> state;
        try {
            state = HelperProtocol.parse(input);
        } catch (IOException refused) {
            return false;
        }
        state.flatMap(HelperState::failure)
                .filter(failure -> !failure.getError().isEmpty())
                .ifPresent(failure -> Identifier.requireText("error", failure.getError(), 256));
        return state.isPresent();
    }
}
