package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long-running commands start without a cluster, and how they stop their programs. */
@Tag("parallel")
@Tag("long")
final class WorkerLifecycleIT {
    /** A script that ignores SIGTERM, as does its child. The child writes its process id to the file {@code $0}. */
    private static final String HANGS =
            "trap '' TERM; sh -c 'echo $$ > \"$0.tmp\"; mv \"$0.tmp\" \"$0\"; exec sleep 300' \"$0\"; echo stale";

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne().with("tick = 200ms");

    @TempDir
    private Path data;

    private Terminal withJob(String peer, String options) {
        Terminal cli = new Terminal(CLUSTER, data).register(peer);
        cli.run(peer + " queue create " + peer + "-q " + options);
        cli.run(peer + " send " + peer + "-q job --no-receipts");
        return cli;
    }

    private ShellProcess hanging(Terminal cli, String command) {
        return cli.start(
                command + " --exec sh -- -c", HANGS, data.resolve("pid").toString());
    }

    private ProcessHandle awaitChild() throws IOException {
        SdkFixture.await().until(() -> Files.exists(data.resolve("pid")));
        return ProcessHandle.of(
                        Long.parseLong(Files.readString(data.resolve("pid")).strip()))
                .orElseThrow();
    }

    /** A killed orphan can stay as a zombie, which has no command. */
    private static void awaitEnd(ProcessHandle child) {
        SdkFixture.await().until(() -> child.info().command().isEmpty());
    }

    @Test
    void theSecondSignalStopsTheProgramAndReturnsItsJob() throws Exception {
        Terminal cli = withJob("twice", "--max-attempts 1");
        try (ShellProcess worker = hanging(cli, "twice queue work twice-q")) {
            ProcessHandle child = awaitChild();

            worker.signal("TERM");
            worker.awaitError("signal again");
            assertThat(child.info().command()).isPresent();
            worker.signal("TERM");

            assertThat(Terminal.finish(worker, 0).errors()).contains("note: returned twice-q/1 to the queue");
            awaitEnd(child);
        }
        assertThat(cli.run("twice queue info twice-q")).contains("ready 1", "leased 0", "dead 0");
    }

    @Test
    @Tag("long")
    void theSecondSignalLeavesAListenersMessageInTheInbox() throws Exception {
        Terminal cli = new Terminal(CLUSTER, data).register("ear");
        cli.run("ear send ear hello --no-receipts");
        try (ShellProcess listener = hanging(cli, "ear listen --max-attempts 1")) {
            ProcessHandle child = awaitChild();

            listener.signal("TERM");
            listener.awaitError("signal again");
            listener.signal("TERM");

            Terminal.finish(listener, 0);
            awaitEnd(child);
        }
        assertThat(cli.json("ear listen --waiting").get("text").getAsString()).isEqualTo("hello");
    }

    @Test
    @Tag("long")
    void aProgramIsStoppedAtItsTimeLimit() throws Exception {
        Terminal cli = withJob("timed", "--max-attempts 1");
        try (ShellProcess worker = hanging(cli, "timed queue work timed-q -n 1 --job-time 2s")) {
            ProcessHandle child = awaitChild();

            assertThat(Terminal.finish(worker, 0).output())
                    .containsExactly("Failed timed-q/1, attempt 1: the program exceeded its time limit of 2000 ms");
            awaitEnd(child);
        }
    }

    @Test
    @Tag("long")
    void aProgramIsStoppedWhenItsLeaseIsLost() throws Exception {
        Terminal cli = withJob("paused", "--lease 2s");
        try (ShellProcess worker = hanging(cli, "paused queue work paused-q -n 1 --reply")) {
            ProcessHandle child = awaitChild();
            worker.signal("STOP");
            cli.run("paused queue work paused-q -n 1 --exec true");

            worker.signal("CONT");

            awaitEnd(child);
            assertThat(Terminal.finish(worker, 0).output()).anyMatch(line -> line.contains("LEASE_LOST"));
        }
        assertThat(cli.run("paused listen --waiting")).isEmpty();
    }

    /** The first program ignores SIGTERM, so it outlives its lease. A later one rejects the job if the first is still alive. */
    @ParameterizedTest
    @CsvSource({"endless, ''", "counted, ' -n 100'"})
    @Tag("long")
    void aProgramThatHasLostItsLeaseHoldsItsOrderKeyUntilItEnds(String peer, String count) throws Exception {
        String queue = peer + "-q";
        Terminal cli = new Terminal(CLUSTER, data).register(peer);
        cli.run(peer + " queue create " + queue + " --lease 3s --backoff 1ms --max-attempts 100");
        cli.run(peer + " send " + queue + " job --order-key k --no-receipts");
        try (ShellProcess worker = cli.start(
                peer + " queue work " + queue + count + " --concurrency 2 --exec sh -- -c",
                "if [ -f \"$0\" ]; then kill -0 $(cat \"$0\") && exit 65; exit 0; fi; "
                        + "trap '' TERM; echo $$ > \"$0.tmp\"; mv \"$0.tmp\" \"$0\"; exec sleep 300",
                data.resolve("pid").toString())) {
            awaitChild();
            worker.signal("STOP");
            SdkFixture.await()
                    .until(() ->
                            cli.run(peer + " trace " + queue + "/1").stream().anyMatch(line -> line.contains("timed")));

            worker.signal("CONT");

            SdkFixture.await()
                    .until(() -> worker.output().stream().anyMatch(line -> line.matches("(Confirmed|Rejected) .*")));
            assertThat(worker.output()).contains("Confirmed " + queue + "/1");
        }
    }

    @Test
    @Tag("long")
    void aProgramThatEndsWhileItsWorkerIsPausedSendsNoStaleReply() throws Exception {
        Terminal cli = withJob("stale", "--lease 2s");
        try (ShellProcess worker = cli.start(
                "stale queue work stale-q -n 1 --reply --exec sh -- -c",
                "kill -STOP $PPID; touch \"$0\"; echo stale",
                data.resolve("ran").toString())) {
            SdkFixture.await().until(() -> Files.exists(data.resolve("ran")));
            cli.run("stale queue work stale-q -n 1 --reply --exec echo -- fresh");

            worker.signal("CONT");

            Terminal.finish(worker, 0);
        }
        assertThat(cli.run("stale listen --waiting -o json"))
                .singleElement()
                .asString()
                .contains("fresh");
    }

    @Test
    @Tag("long")
    @RouterProcesses(1)
    void longRunningCommandsWaitForTheCluster() throws Exception {
        Terminal cli = withJob("early", "--max-attempts 1").register("reader", "typist");
        cli.run("early send reader hello");
        cli.run("early send typist hello");
        CLUSTER.killAll();
        try (ShellProcess worker = cli.start("early queue work early-q -n 1 --timeout 1s --exec true");
                ShellProcess listener = cli.start("reader listen -n 1 --timeout 1s");
                ShellProcess shell = cli.start("typist shell --timeout 1s");
                ShellProcess stopped = cli.start("reader listen --exec true")) {
            List.of(worker, listener, shell, stopped).forEach(command -> command.awaitError("waiting for the cluster"));
            stopped.signal("TERM");
            Terminal.finish(stopped, 0);
            assertThat(cli.fail(5, "reader listen --waiting --timeout 1s")).contains("UNAVAILABLE");

            CLUSTER.startAll();

            assertThat(Terminal.finish(worker, 0).output()).containsExactly("Confirmed early-q/1");
            assertThat(Terminal.finish(listener, 0).output())
                    .singleElement()
                    .asString()
                    .contains("hello");
            SdkFixture.await().until(() -> shell.output().stream().anyMatch(line -> line.contains("hello")));
            Terminal.finish(shell, 0);
        }
    }

    @Test
    @Tag("long")
    void aSendWithAnIdempotencyKeyCanBeRepeated() {
        Terminal cli = withJob("once", "--max-attempts 1");

        assertThat(List.of(
                        cli.json("once send once hi --idempotency-key k"),
                        cli.json("once send once hi --idempotency-key k")))
                .map(sent -> sent.get("id").getAsString())
                .containsOnly("once~once/1");
    }
}
