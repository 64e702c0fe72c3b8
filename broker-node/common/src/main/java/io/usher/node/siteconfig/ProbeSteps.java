package io.usher.node.siteconfig;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.List;

/** Records the steps of a section's test. Thread-safe, so that a test that hangs can report how far it got. */
public final class ProbeSteps {
    private static final int MAX_STEPS = 64;
    private static final int MAX_TEXT = 400;

    private final List<Step> steps = new ArrayList<>();
    private String title = "Load the settings";
    private String remedy = "";
    private String user = "";
    private List<String> groups = List.of();

    /** A step that has ended. */
    public record Step(String title, boolean isFailed, String detail) {}

    /** The steps of a test, and the user that it found; that is empty if there is none. */
    public record Result(List<Step> steps, String user, List<String> groups) {}

    /** Begins a step, with what to do if it fails; empty if the cause will say that. */
    public synchronized void begin(String title, String remedy) {
        this.title = oneLine(title, MAX_TEXT);
        this.remedy = remedy;
    }

    /** Ends the step with what it found. */
    public synchronized void pass(String detail) {
        if (steps.size() < MAX_STEPS) {
            steps.add(new Step(title, false, oneLine(detail, MAX_TEXT)));
        }
    }

    /** Ends the step with the cause of its failure. */
    public synchronized void fail(String cause) {
        if (steps.size() <= MAX_STEPS) {
            String advice = remedy.isEmpty() ? "" : "; " + oneLine(remedy, MAX_TEXT);
            steps.add(new Step(title, true, oneLine(cause, MAX_TEXT) + advice));
        }
    }

    /** Adds a step that only informs. */
    public synchronized void note(String title, String detail) {
        begin(title, "");
        pass(detail);
    }

    /** Records the user that was looked up. */
    public synchronized void found(String user, List<String> groups) {
        this.user = user;
        this.groups = List.copyOf(groups);
    }

    /** Returns the steps so far. */
    public synchronized Result result() {
        return new Result(List.copyOf(steps), user, groups);
    }

    /** Makes a text that may quote a server fit for a log or a terminal. */
    public static String oneLine(String text, int maxLength) {
        return Ascii.truncate(CharMatcher.javaIsoControl().replaceFrom(text, ' '), maxLength, "...");
    }
}
