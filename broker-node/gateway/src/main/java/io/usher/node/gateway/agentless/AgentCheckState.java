package io.usher.node.gateway.agentless;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.usher.node.agent.load.LoadSample;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a host has said in HAProxy's agent-check protocol. As in HAProxy, each value holds until an answer changes it.
 *
 * @param weightPercent the share of its capacity that is free, 0 to 100
 * @param ready false after "drain" or "maint", until "ready"
 * @param up false after "down", "fail" or "stopped", until "up"
 */
record AgentCheckState(int weightPercent, boolean ready, boolean up) {

    /** A host without an agent check counts as idle, so that only its sessions count. */
    static final AgentCheckState UNKNOWN = new AgentCheckState(100, true, true);

    private static final Splitter WORDS = Splitter.on(CharMatcher.anyOf(" \t,")).omitEmptyStrings();
    private static final Pattern END = Pattern.compile("[#\r\n]");
    private static final Pattern WEIGHT = Pattern.compile("(\\d{1,9})(?:\\.\\d*)?%");

    /** Returns the state after an answer such as "up ready 75%". Other words, and a comment after '#', are ignored. */
    AgentCheckState after(String answer) {
        AgentCheckState state = this;
        for (String word : WORDS.split(END.split(answer, 2)[0].toLowerCase(Locale.ROOT))) {
            state = state.afterWord(word);
        }
        return state;
    }

    private AgentCheckState afterWord(String word) {
        Matcher weight = WEIGHT.matcher(word);
        if (weight.matches()) {
            return new AgentCheckState(Math.min(100, Integer.parseInt(weight.group(1))), ready, up);
        }
        return switch (word) {
            case "ready" -> new AgentCheckState(weightPercent, true, up);
            case "drain", "maint" -> new AgentCheckState(weightPercent, false, up);
            case "up" -> new AgentCheckState(weightPercent, ready, true);
            case "down", "fail", "stopped" -> new AgentCheckState(weightPercent, ready, false);
            default -> this;
        };
    }

    /** Returns the state as a load. The protocol has one figure, which stands for the CPU. */
    LoadSample load() {
        return new LoadSample((100 - weightPercent) * 10, 0, 0, 1, List.of(), !ready || !up || weightPercent == 0, 0);
    }
}
