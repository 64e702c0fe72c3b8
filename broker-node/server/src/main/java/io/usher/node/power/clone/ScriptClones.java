package io.usher.node.power.clone;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.usher.core.model.power.Presence;
import io.usher.node.power.DriverCall;
import io.usher.node.power.DriverException;
import io.usher.node.power.DriverProgram;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Runs an administrator's program with the operations for clones. Details and the token go to its standard input. */
record ScriptClones(DriverProgram program) implements CloneDriver {
    @Override
    public Presence inspect(DriverCall call, Mark mark) throws DriverException, InterruptedException {
        String answer = run("inspect", call, "").strip();
        return switch (answer) {
            case "absent" -> Presence.ABSENT;
            case "busy" -> Presence.BUSY;
            case "unmarked" -> Presence.FOREIGN;
            default -> {
                if (!answer.matches("usher(:[a-z0-9.-]+){3}")) {
                    throw new DriverException("'inspect' printed none of 'absent', 'busy', 'unmarked' and a mark");
                }
                yield mark.judge(answer);
            }
        };
    }

    @Override
    public boolean create(DriverCall call, CloneOrder order) throws DriverException, InterruptedException {
        Mark mark = order.mark();
        run(
                "create",
                call,
                "template=%s\nmark=%s\nuuid=%s\nmac=%s\nfull=%s\nseed=%s\n"
                        .formatted(
                                order.template(), mark.text(), mark.uuid(), mark.mac(0), order.full(), order.seed()));
        return true;
    }

    @Override
    public void delete(DriverCall call, Mark mark) throws DriverException, InterruptedException {
        run("delete", call, "mark=" + mark.text() + "\n");
    }

    @Override
    public Map<String, String> list(DriverCall call, Set<String> known) throws DriverException, InterruptedException {
        Map<String, String> marks = new TreeMap<>();
        for (String line : run("list", call, "").strip().lines().toList()) {
            List<String> words =
                    Splitter.on(CharMatcher.whitespace()).omitEmptyStrings().splitToList(line);
            if (words.size() != 2) {
                throw new DriverException("'list' printed a line that is not ID MARK");
            }
            marks.put(words.get(0), words.get(1));
        }
        return marks;
    }

    @Override
    public List<String> check(DriverCall call, boolean full) throws DriverException, InterruptedException {
        String answer = run("check", call, "").strip();
        if (answer.isEmpty()) {
            return List.of("'check' printed nothing; a script needs the operations for templates");
        }
        return answer.equals("ok") ? List.of() : answer.lines().toList();
    }

    private String run(String verb, DriverCall call, String input) throws DriverException, InterruptedException {
        return program.exchange(call, input, verb, call.machine(), call.host());
    }
}
