package io.peerlink.integration.torture;

import io.peerlink.integration.torture.check.Verdict;
import java.io.PrintStream;

/** Prints a run's results. The last line is the verdict, in a fixed format. */
final class Report {
    private final PrintStream out;

    Report(PrintStream out) {
        this.out = out;
    }

    void print(Trial trial) {
        trial.failure().ifPresent(why -> out.println("the run was aborted: " + why));
        if (trial.failure().isEmpty() && !trial.missing().isEmpty()) {
            out.println("this run proves nothing, there were only " + String.join(", ", trial.missing()));
        }
        if (!trial.isGood()) {
            violations(trial.verdict());
            out.println("data, histories and logs: " + trial.plan().directory());
            out.println("again: " + trial.plan().replayCommand());
        }
        out.println(trial.verdict().traffic());
        out.println(trial.verdict().jobs());
        out.println(trial.verdict().outbox());
        out.println(trial.verdict().governing());
        out.println(trial.verdict().channel());
        out.println(trial.verdict().line());
    }

    void print(Verdict verdict) {
        violations(verdict);
        out.println(verdict.traffic());
        out.println(verdict.jobs());
        out.println(verdict.outbox());
        out.println(verdict.governing());
        out.println(verdict.channel());
        out.println(verdict.line());
    }

    private void violations(Verdict verdict) {
        for (Verdict.Violation violation : verdict.violations()) {
            out.printf(
                    "VIOLATED %s, %d times, for example: %s%n",
                    violation.invariant(), violation.count(), violation.example());
        }
        if (!verdict.unchecked().isEmpty()) {
            out.println("not checked, because the run did not finish: " + String.join(", ", verdict.unchecked()));
        }
    }
}
