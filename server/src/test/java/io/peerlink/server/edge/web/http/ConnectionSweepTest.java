package io.peerlink.server.edge.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.edge.SilentCrowd;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs on an event loop whose time the test advances. The long handshake timeout must not slow the sweep. */
final class ConnectionSweepTest {
    private static final long NO_TIMER = -1;

    private final EmbeddedChannel clock = new EmbeddedChannel();
    private final ConnectionSweep sweep = new ConnectionSweep(
            clock.eventLoop(),
            ConfigLoader.load(Optional.empty(), Map.of("PEERLINK_CONNECTIONS_HANDSHAKE_TIMEOUT", "5m"))
                    .connections());
    /** Each channel has an event loop, and so a clock, of its own. */
    private final List<EmbeddedChannel> channels = new ArrayList<>(List.of(clock));

    private final AtomicInteger runs = new AtomicInteger();

    ConnectionSweepTest() {
        clock.freezeTime();
    }

    private void pass(int seconds) {
        for (int half = 0; half < 2 * seconds; half++) {
            channels.forEach(channel -> channel.advanceTimeBy(500, TimeUnit.MILLISECONDS));
            while (clock.runScheduledPendingTasks() == 0) {
                clock.runPendingTasks();
            }
        }
    }

    @Test
    void checksEveryConnectionOncePerPeriodAlthoughOneFails() {
        int connections = 3 * ConnectionSweep.CHECKS_PER_TURN;
        IntStream.range(0, connections)
                .forEach(number -> sweep.add(() -> {
                    runs.incrementAndGet();
                    if (number == 0) {
                        throw new IllegalStateException("expected");
                    }
                }));

        pass(5);

        assertThat(runs).hasValue(2 * connections);
    }

    @Test
    void skipsAConnectionThatClosesDuringTheSweep() {
        List<Runnable> checks = new ArrayList<>();
        IntStream.range(0, 2)
                .forEach(number -> checks.add(() -> {
                    runs.incrementAndGet();
                    checks.forEach(sweep::remove);
                }));
        checks.forEach(sweep::add);

        pass(5);

        assertThat(runs).hasValue(1);
    }

    @Test
    void hasATimerOnlyWhileThereAreConnections() throws Exception {
        EmbeddedChannel first = stream();
        assertThat(first.runScheduledPendingTasks()).as("its own timer").isEqualTo(NO_TIMER);
        first.close();
        pass(3);
        assertThat(clock.runScheduledPendingTasks()).isEqualTo(NO_TIMER);

        stream();

        assertThat(clock.runScheduledPendingTasks()).isEqualTo(sweep.periodNanos());
    }

    @Test
    void probesOnlyASilentClient() throws Exception {
        EmbeddedChannel channel = stream();
        for (int round = 0; round < 3; round++) {
            pass(25);
            channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
        }
        assertThat(runs).hasValue(0);

        pass(29);
        assertThat(runs).hasValue(1);
        pass(29);
        assertThat(runs).hasValue(2);
    }

    @Test
    void periodicTaskAlsoRunsForAClientThatSends() throws Exception {
        EmbeddedChannel channel = stream();
        channel.pipeline().get(WebConnection.class).every(Duration.ofSeconds(20), runs::incrementAndGet);

        for (int round = 0; round < 5; round++) {
            pass(10);
            channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
        }

        assertThat(runs).hasValue(2);
    }

    @Test
    void lateSweepsDoNotPostponeTheProbe() throws Exception {
        stream();

        channels.forEach(channel -> channel.advanceTimeBy(28, TimeUnit.SECONDS));
        pass(1);

        assertThat(runs).hasValue(1);
    }

    /** Opens a stream whose probes, after 29 s of silence, count as runs. */
    private EmbeddedChannel stream() throws Exception {
        EmbeddedChannel channel = new EmbeddedChannel(false, false) {
            @Override
            public SocketAddress remoteAddress() {
                return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
            }
        };
        assertThat(WebConnection.admit(SilentCrowd.context(), channel, loop -> sweep))
                .isTrue();
        channel.register();
        channel.freezeTime();
        channels.add(channel);
        WebConnection connection = channel.pipeline().get(WebConnection.class);
        connection.streamProgressed();
        connection.onSilence(Duration.ofSeconds(29), runs::incrementAndGet);
        return channel;
    }
}
