package io.usher.node.siteconfig;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import io.usher.proto.v1.SiteConfigTestResult;
import io.usher.proto.v1.SiteConfigTestResult.Step;
import java.util.List;

/** Records the steps of a section's test. Thread-safe, so that a test that hangs can report how far it got. */
public final class ProbeSteps {
    private static final int MAX_STEPS = 64;
    private static final int MAX_TEXT = 400;

    private final SiteConfigTestResult.Builder result = SiteConfigTestResult.newBuilder();
    private String title = "Load the settings";
    private String remedy = "";

    /** Begins a step, with what to do if it fails; empty if the cause will say that. */
    public synchronized void begin(String title, String remedy) {
        this.title = title;
        this.remedy = remedy;
    }

    /** Ends the step with what it found. */
    public synchronized void pass(String detail) {
        if (result.getStepsCount() < MAX_STEPS) {
            result.addSteps(step().setDetail(oneLine(detail, MAX_TEXT)));
        }
    }

    /** Ends the step with the cause of its failure. */
    public synchronized void fail(String cause) {
        if (result.getStepsCount() <= MAX_STEPS) {
            String advice = remedy.isEmpty() ? "" : "; " + oneLine(remedy, MAX_TEXT);
            result.addSteps(step().setFailed(true).setDetail(oneLine(cause, MAX_TEXT) + advice));
        }
    }

    /** Adds a step that only informs. */
    public synchronized void note(String title, String detail) {
        begin(title, "");
        pass(detail);
    }

    /** Records the user that was looked up. */
    public synchronized void found(String user, List<String> groups) {
        result.setUser(user).clearGroups().addAllGroups(groups);
    }

    /** Returns the steps so far. */
    public synchronized SiteConfigTestResult result() {
        return result.build();
    }

    private Step.Builder step() {
        return Step.newBuilder().setTitle(oneLine(title, MAX_TEXT));
    }

    /** Makes a text that may quote a server fit for a log or a terminal. */
    public static String oneLine(String text, int maxLength) {
        return Ascii.truncate(CharMatcher.javaIsoControl().replaceFrom(text, ' '), maxLength, "...");
    }
}
