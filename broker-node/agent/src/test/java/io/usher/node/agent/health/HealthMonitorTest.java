package io.usher.node.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.HealthProblem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HealthMonitorTest {

    private final List<Runnable> runs = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private CheckResult result = CheckResult.passed("fine");
    private final HealthMonitor monitor = new HealthMonitor(
            List.of(new HealthCheck("disk", Duration.ofSeconds(30), failure("hangs"), () -> result)),
            () -> now,
            runs::add);

    @Test
    void runsACheckRarelyWhileItPassesAndOftenWhileItFails() {
        assertThat(problemsAt(0)).isEmpty();
        result = failure("full");
        assertThat(problemsAt(29)).isEmpty();
        assertThat(problemsAt(30)).containsExactly("full");
        result = CheckResult.passed("fine");
        assertThat(problemsAt(32)).containsExactly("full");
        assertThat(problemsAt(34)).containsExactly("full");
        assertThat(problemsAt(36)).isEmpty();
    }

    @Test
    void runsItSoonOnSuspicionButNotAsOftenAsUsersLike() {
        problemsAt(0);
        result = failure("full");
        monitor.suspect();
        assertThat(problemsAt(1)).isEmpty();
        assertThat(problemsAt(2)).containsExactly("full");
    }

    @Test
    void reportsNoChangeWhileOnlyTheDetailChanges() {
        result = failure("3 MiB free");
        problemsAt(0);
        result = failure("2 MiB free");
        assertThat(problemsAt(2)).containsExactly("3 MiB free");
    }

    @Test
    void failsACheckThatHangsAndStartsNoSecondRun() {
        monitor.poll();
        now = Duration.ofMinutes(5);

        assertThat(monitor.poll()).extracting(HealthProblem::getDetail).containsExactly("hangs");
        assertThat(monitor.runAll().get("disk")).isCompletedWithValue(failure("hangs"));
        assertThat(runs).hasSize(1);
    }

    @Test
    void aCheckThatFailsThreeRunsOfFourAdmitsNobodyAndIsCalledFlapping() {
        for (int run = 0; run < 12; run++) {
            result = run % 4 == 3 ? CheckResult.passed("fine") : failure("full");
            assertThat(problemsAt(2 * run)).isNotEmpty();
        }

        for (int second = 24; second < 80; second += 2) {
            assertThat(problemsAt(second)).containsExactly("a check is flapping: full");
        }
        assertThat(problemsAt(80)).isEmpty();
    }

    private List<String> problemsAt(int second) {
        now = Duration.ofSeconds(second);
        monitor.poll();
        runs.forEach(Runnable::run);
        runs.clear();
        return monitor.poll().stream().map(HealthProblem::getDetail).toList();
    }

    private static CheckResult failure(String detail) {
        return CheckResult.failed(HealthProblem.Cause.CAUSE_DISK, detail);
    }
}
