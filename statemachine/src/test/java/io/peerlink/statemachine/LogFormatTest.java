package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.engine.StateMachine;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Entries in the released log format must keep their bytes and their effect. The release computed the expected digests.
 */
@ExtendWith(ScenarioExtension.class)
final class LogFormatTest {
    private static final String BASELINE_BYTES =
            "080a108080b3c19c331a170a150a05616c696365120c6b6579206f6620616c6963651a1912170a05616c6963"
                    + "65120c6b6579206f6620616c69636518031a0b1a090a05616c69636510021a94012291010a05616c69636510"
                    + "031811200c2a2f0a230a03626f62120568656c6c6f1205616761696e1a0a746578742f706c61696e20e0d403"
                    + "3a08d48091376773efdc2a0e12060a047465616d3a04963fa40a2a0e1a060a047465616d3a044c3b9f482a0e"
                    + "22060a047465616d3a04bb53d2832a152a0d0a09616c6963657e626f6210053a04614974562a0a320208113a"
                    + "04feca00001a0b2a090a05616c69636510091a0b320908e80710d00f18ac02";

    @Test
    void readsAndWritesTheBytesOfTheBaseline() throws Exception {
        Batch batch = batch(Formats.BASELINE, "hello", "again");

        assertThat(HexFormat.of().formatHex(batch.toByteArray())).isEqualTo(BASELINE_BYTES);
        assertThat(Batch.parseFrom(HexFormat.of().parseHex(BASELINE_BYTES))).isEqualTo(batch);
    }

    @Test
    void refusesAnUnreleasedFormatAndSaysHowToProceed(@TempDir Path directory) {
        try (StateMachine machine = StateMachine.open(directory, null)) {
            assertThatThrownBy(() -> machine.apply(new LogPosition(1, 1), batch(Formats.BASELINE - 1, "hello")))
                    .isInstanceOf(UnsupportedFormatException.class)
                    .hasMessageContainingAll("has format 9", "take a checkpoint");
            assertThat(machine.view().applied()).isEqualTo(LogPosition.NONE);
        }
    }

    @Test
    void largeBacklogsAreConfirmedAndTrimmedAsInTheRelease(Scenario scenario) {
        scenario.format = Formats.BASELINE;
        scenario.peers("alice", "bob", "carol");
        scenario.execute("bob", Commands.send("alice", "waits", 1_000_000), Commands.createGroup("team"));
        scenario.execute("carol", Commands.joinGroup("team"));
        Request many = Commands.joined(Collections.nCopies(11_000, Commands.send("team", "news", 1_000_000)))
                .orElseThrow();
        scenario.apply(
                Commands.requests("alice", 1, 1, 0, List.of(Commands.joinGroup("team"))),
                Commands.requests("alice", 1, 2, 0, List.of(many)));
        scenario.execute("carol", Commands.leaveGroup("team"));
        assertThat(scenario.one(Commands.advance("bob", 11_000))).isEqualTo(new Outcome.CursorAdvanced(10_000));
        scenario.execute("bob", Commands.markRead("team", 0));
        for (int i = 0; i < 150; i++) {
            scenario.apply(
                    Commands.requests("alice", 1, 11_002 + i, 0, List.of(Commands.send("bob", "news", 1_000_000))));
            scenario.confirmAll("bob");
        }
        scenario.tickAfter(Scenario.RETENTION_MS);
        scenario.confirmAll("alice");
        scenario.tickAfter(Scenario.RETENTION_MS);

        assertThat(HexFormat.of().formatHex(scenario.view().digest().all().toByteArray()))
                .isEqualTo("a906cdf0b74dbce72b358516f126b2847f335ba4e49813446810d6987fad8da6");
    }

    @Test
    void shortTicksDoTheSameWorkAsInTheRelease(Scenario scenario) {
        scenario.format = Formats.BASELINE;
        scenario.peers("alice", "bob", "carol", "dave");
        scenario.execute("alice", Commands.createGroup("team"));
        for (int i = 0; i < 20; i++) {
            scenario.execute("bob", i % 4 == 0 ? Commands.joinGroup("team") : Commands.leaveGroup("team"));
            scenario.execute("carol", i % 3 == 0 ? Commands.joinGroup("team") : Commands.leaveGroup("team"));
            scenario.execute(
                    "alice",
                    Commands.send("team", "a", 100),
                    Commands.send("team", "b", 100 + 10 * i),
                    Commands.send("dave", "c", 300),
                    Commands.send("team", "d", 100));
            scenario.timeMs += 20;
            scenario.apply(Commands.tick(200, 400, 1 + i % 7));
            scenario.confirmAll(i % 2 == 0 ? "carol" : "dave");
        }
        scenario.apply(Commands.tick(100, 1_000_000, 10));

        assertThat(HexFormat.of().formatHex(scenario.view().digest().all().toByteArray()))
                .isEqualTo("740c9e9ed6c3526fbfb62c8209901f46cc80ccd55b47e0751ba03c08174c70b6");
    }

    @Test
    void receiptsAreSplitAtExpiredMessagesAsInTheRelease(Scenario scenario) {
        scenario.format = Formats.BASELINE;
        scenario.peers("alice", "bob", "carol");
        scenario.execute("alice", Commands.createGroup("team"));
        scenario.execute("bob", Commands.joinGroup("team"));
        scenario.execute("carol", Commands.joinGroup("team"));
        for (String to : List.of("bob", "team")) {
            scenario.execute(
                    "alice",
                    Commands.send(to, "a", 1_000_000),
                    Commands.send(to, "b", 100),
                    Commands.send(to, "c", 1_000_000),
                    Commands.send(to, "d", 100));
        }
        scenario.tickAfter(200);
        scenario.confirmAll("bob");
        scenario.execute("bob", Commands.markRead("team", 4));
        scenario.execute("bob", Commands.markRead("alice~bob", 0), Commands.markRead("team", 0));
        scenario.execute("carol", Commands.leaveGroup("team"));
        for (int i = 0; i < 3; i++) {
            scenario.timeMs += 1_000;
            scenario.apply(Commands.tick(500, 1_000_000, 1_000));
        }

        assertThat(HexFormat.of().formatHex(scenario.view().digest().all().toByteArray()))
                .isEqualTo("d20c0de01526169c82cc2007505d7e8a8d070e8c04ad2cf6f2a36e7af4ede4f8");
    }

    @Test
    void expiredRangesAreSplitAsInTheRelease(Scenario scenario) {
        scenario.format = Formats.BASELINE;
        scenario.peers("alice", "bob");
        scenario.execute(
                "alice",
                Commands.send("bob", "a", 100),
                Commands.send("bob", "b", 100),
                Commands.send("bob", "c", 100));
        scenario.tickAfter(200);
        scenario.apply(Commands.advance("bob", 1));
        scenario.execute("bob", Commands.markRead("alice~bob", 1));
        scenario.apply(Commands.advance("bob", 2));

        assertThat(HexFormat.of().formatHex(scenario.view().digest().all().toByteArray()))
                .isEqualTo("0e008ae90502f5530b5c4a91949efd6e0f9ed8a89154d17f71e38808fd44c8e7");
    }

    @Test
    void keepsRejectionNumbers() {
        assertThat(Rejection.values())
                .allSatisfy(rejection ->
                        assertThat(Rejection.of(rejection.number())).contains(rejection));
        assertThat(Rejection.NAME_TAKEN.number()).isEqualTo(1);
        assertThat(Rejection.BAD_REQUEST.number()).isEqualTo(20);
        assertThat(Rejection.STORAGE_LOW.number()).isEqualTo(21);
    }

    private static Batch batch(int format, String... bodies) {
        return Batch.newBuilder()
                .setFormat(format)
                .setTimeMs(1_760_000_000_000L)
                .addCommands(Commands.register("alice", Commands.key("alice")))
                .addCommands(Commands.open("alice", Commands.key("alice"), 3))
                .addCommands(Commands.close("alice", 2))
                .addCommands(Commands.requests(
                        "alice",
                        3,
                        17,
                        12,
                        List.of(
                                Commands.joined(Stream.of(bodies)
                                                .map(body -> Commands.send("bob", body, 60_000))
                                                .toList())
                                        .orElseThrow(),
                                Commands.createGroup("team"),
                                Commands.joinGroup("team"),
                                Commands.leaveGroup("team"),
                                Commands.markRead("alice~bob", 5),
                                Commands.refused(Rejection.BODY_TOO_LARGE, 0xCAFE))))
                .addCommands(Commands.advance("alice", 9))
                .addCommands(Commands.tick(1_000, 2_000, 300))
                .build();
    }
}
