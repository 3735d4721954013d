package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.web.WebResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code peerlink queue}, and {@code send}, {@code status} and {@code trace} on a queue. */
@Tag("parallel")
@Tag("extended")
final class QueueCommandIT {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own();

    @TempDir
    private Path data;

    private Terminal withQueue(String peer, String queueAndOptions) {
        Terminal cli = new Terminal(ROUTER, data).register(peer);
        cli.run(peer + " queue create " + queueAndOptions);
        return cli;
    }

    @Test
    @Tag("long")
    void nineJobsOnThreeWorkersRunNineTimes() throws IOException {
        Terminal cli = withQueue("boss", "nine").register("w1", "w2", "w3");
        Path log = data.resolve("runs");
        List<ShellProcess> workers = new ArrayList<>();
        try (ShellProcess shell = cli.start("boss shell")) {
            for (int i = 1; i <= 3; i++) {
                cli.run("w" + i + " queue join nine");
                workers.add(cli.start(
                        "w" + i + " queue work nine --count 3 --concurrency 2 --exec sh -- -c",
                        "echo \"$PL_ID $PL_SENDER $(cat)\" >> \"$0\"",
                        log.toString()));
            }
            IntStream.rangeClosed(1, 9).forEach(i -> shell.type("SEND_MSG nine job " + i));
            workers.forEach(worker -> assertThat(Terminal.finish(worker, 0).output())
                    .hasSize(3)
                    .allMatch(line -> line.startsWith("Confirmed nine/")));
            await().untilAsserted(
                            () -> assertThat(shell.output()).anyMatch(line -> line.startsWith("Delivered to w3")));
        } finally {
            workers.forEach(ShellProcess::close);
        }

        assertThat(Files.readAllLines(log))
                .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(1, 9)
                        .mapToObj(i -> "nine/" + i + " boss job " + i)
                        .toList());
        assertThat(cli.json("boss queue ls").get("confirmed_total").getAsInt()).isEqualTo(9);
    }

    @Test
    void aFailingJobBecomesADeadLetterAndCanBeRetried() throws IOException {
        Terminal cli = withQueue("ann", "flaky --max-attempts 2 --backoff 10ms");
        // Routers replace the control characters of a reason with spaces.
        String reason = "exit status 3:  [2Jdisk full";
        try (ShellProcess worker = cli.start(
                "ann queue work flaky --count 2 --exec sh -- -c", "printf '\\033[2Jdisk\\nfull' >&2; exit 3")) {
            assertThat(cli.fail(8, "ann send flaky hello --wait delivered --timeout 60s"))
                    .contains("ann (failed, attempt 2: " + reason + ")");
            assertThat(Terminal.finish(worker, 0).output())
                    .contains("Failed flaky/1, attempt 2: exit status 3: \u241b[2Jdisk\u240afull");
        }
        assertThat(cli.run("ann status flaky/1"))
                .singleElement()
                .asString()
                .startsWith("ann FAILED ")
                .endsWith(" DEAD 2 " + reason);
        assertThat(cli.json("ann queue dead flaky").get("reason").getAsString()).isEqualTo(reason);

        assertThat(cli.fail(3, "ann queue purge flaky 2")).contains("not a dead letter: flaky/2");
        assertThat(cli.run("ann queue retry flaky flaky/1")).containsExactly("Retried 1 dead letter");
        assertThat(cli.fail(2, "ann queue work flaky --exec", "echo hello")).contains("program not found");
        Path broken = Files.writeString(data.resolve("broken"), "#!/no/such/interpreter\n");
        assertThat(broken.toFile().setExecutable(true)).isTrue();
        assertThat(cli.fail(1, "ann queue work flaky --exec", broken.toString()))
                .contains("#! line");
        assertThat(cli.run("ann queue work flaky -n 1 --exec sh -- -c", "echo attempt $PL_ATTEMPT"))
                .containsExactly("attempt 1", "Confirmed flaky/1");
        assertThat(cli.run("ann trace flaky/1"))
                .map(line -> line.split(" ", -1)[1])
                .containsSubsequence("sent", "leased", "released", "leased", "delivered");
    }

    @Test
    void bodiesAndHeadersStayTextAndTheTokenIsWithheld() throws Exception {
        Terminal cli = withQueue("eve", "hostile");
        String text = "$(touch pwned); `touch pwned` \"'";
        cli.run("eve send hostile --header", "x-cmd=" + text, text);
        ProcessBuilder worker = ShellProcess.prepare(
                ROUTER.servers(),
                data,
                "queue",
                "work",
                "hostile",
                "-n",
                "1",
                "--exec",
                "sh",
                "--",
                "-c",
                "cat; echo; echo \"$PL_HEADER_X_CMD\"; echo \"$0\"; echo \"[$PEERLINK_TOKEN$PL_HEADER_OLD]\"; exit 65",
                text);
        worker.environment().put("PEERLINK_TOKEN", cli.run("eve token create").get(0));
        worker.environment().put("PL_HEADER_OLD", "inherited");

        assertThat(CommandResult.run(worker, data, new byte[0])
                        .assertStatus(0)
                        .output()
                        .lines())
                .containsExactly(text, text, text, "[]", "Rejected hostile/1, attempt 1: exit status 65");
        assertThat(data.resolve("pwned")).doesNotExist();
        assertThat(cli.run("eve queue purge hostile")).containsExactly("Purged 1 dead letter");
    }

    @Test
    void aProgramMayIgnoreItsInputButItsReplyIsBounded() throws IOException {
        Terminal cli = withQueue("big", "large");
        cli.run(
                "big send large -f",
                Files.writeString(data.resolve("body"), "x".repeat(200_000)).toString());

        assertThat(cli.run("big queue work large -n 1 --reply --exec head -- -c 20000000 /dev/zero"))
                .containsExactly("Failed large/1, attempt 1: the reply is larger than 262144 bytes");
    }

    @Test
    @Tag("long")
    void sigtermLetsTheRunningJobFinish() {
        Terminal cli = withQueue("tom", "slow");
        cli.run("tom send slow first");
        cli.run("tom send slow second");

        assertThat(cli.run("tom queue work slow --exec sh -- -c", "kill -TERM $PPID; sleep 2"))
                .containsExactly("Confirmed slow/1");
        assertThat(cli.run("tom queue info slow")).contains("ready 1", "leased 0", "confirmed_total 1");
    }

    @Test
    @Tag("long")
    void aPeerChangesItsMindAndLeaves() {
        Terminal cli = withQueue("una", "drafts");
        assertThat(cli.run("una queue pause drafts")).containsExactly("Paused drafts");
        assertThat(cli.run("una send drafts --delay 1h later"))
                .singleElement()
                .asString()
                .startsWith("Scheduled 1 for ");
        cli.run("una send drafts wrong");
        cli.run("una send drafts waiting");

        assertThat(cli.run("una retract drafts/1")).singleElement().asString().startsWith("drafts CANCELLED ");
        assertThat(cli.run("una queue jobs drafts"))
                .singleElement()
                .asString()
                .startsWith("drafts/2 ")
                .endsWith(" una READY 0 waiting");
        assertThat(cli.run("una export"))
                .map(line -> WebResponse.values(
                        JsonParser.parseString(line).getAsJsonObject(), "type", "role", "text", "retracted"))
                .containsExactly("profile", "membership owner", "scheduled later", "message waiting", "message  true");
        assertThat(cli.run("una queue jobs drafts --state scheduled"))
                .singleElement()
                .asString()
                .matches("una 1 .* later");
        assertThat(cli.run("una queue purge --waiting drafts")).containsExactly("Cancelled 2 waiting jobs");
        assertThat(cli.run("una scheduled cancel 1")).containsExactly("Cancelled schedule 1");
        assertThat(cli.run("una erase --confirm una")).containsExactly("Erased una");
        assertThat(cli.run("una admin erasure una")).singleElement().asString().matches("una (HIDDEN|DELETED) .*");
    }

    @Test
    @Tag("long")
    void aListIsCompleteOrSaysThatItContinues() {
        Terminal cli = withQueue("lea", "many");
        try (ShellProcess shell = cli.start("lea shell")) {
            IntStream.rangeClosed(1, 1_001).forEach(i -> shell.type("SEND_MSG many job " + i));
            await().until(() -> shell.output().stream().filter("Sent"::equals).count() == 1_001);
        }

        assertThat(cli.run("lea history many -n 2000")).hasSize(1_001);
        assertThat(cli.fail(0, "lea queue jobs many -o json")).contains("the list continues");
    }

    @Test
    @Tag("long")
    void aTimeInThePastGetsANote() {
        assertThat(withQueue("pam", "late --lease 1m30s").fail(0, "pam send late x --at", "2020-01-01 01:00 +0100"))
                .contains("note: 2020-01-01T00:00:00Z is in the past");
    }

    @Test
    void aDeadLetterBlocksItsOrderKey() throws IOException {
        Terminal cli = withQueue("kim", "keyed --max-attempts 1 --on-dead block");
        cli.run("kim send keyed one --order-key c7");
        cli.run("kim send keyed two --order-key c7");
        assertThat(cli.run(
                        "kim queue work keyed -n 1 --instance pod-3 --exec sh -- -c", "echo $PL_ORDER_KEY >&2; exit 3"))
                .anyMatch(line -> line.endsWith("exit status 3: c7"));

        assertThat(cli.json("kim queue jobs keyed --state blocked").toString())
                .contains("\"order_key\":\"c7\"", "\"blocked_by\":\"keyed/1\"");
        assertThat(cli.run("kim trace keyed/1")).anyMatch(line -> line.endsWith("leased kim pod-3"));
        cli.run("kim send keyed three --order-key c7 --delay 1h");
        for (String command : List.of("trace keyed/1", "scheduled ls", "queue jobs keyed --state scheduled")) {
            assertThat(cli.run("kim " + command + " -o json").get(0))
                    .as(command)
                    .contains("\"order_key\":\"c7\"");
        }
        cli.run("kim queue update keyed --on-dead continue");
        // The next tick releases the key.
        await().untilAsserted(() ->
                assertThat(cli.json("kim queue ls").toString()).contains("\"ready\":1", "\"on_dead\":\"continue\""));
    }
}
