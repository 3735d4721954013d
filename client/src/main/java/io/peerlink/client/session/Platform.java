package io.peerlink.client.session;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.peerlink.client.RouterTrust;
import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * A session's environment: clocks, its thread, channels and randomness. Tests replace it, for example to run a client in virtual time.
 *
 * @param nanoTime a monotonic clock like {@link System#nanoTime}; thread-safe
 * @param wallClock the wall clock; thread-safe
 * @param threads returns the single-threaded executor for a peer's session, which other sessions may share
 * @param channels opens a channel to a router at host:port; its callbacks must not block
 * @param chance returns random numbers from 0 to 1, for jitter
 */
public record Platform(
        LongSupplier nanoTime,
        InstantSource wallClock,
        Function<String, ScheduledExecutorService> threads,
        Function<String, ManagedChannel> channels,
        DoubleSupplier chance) {
    private static final SharedChannels SHARED = new SharedChannels();

    /**
     * Returns the production platform for one session: the JVM's clocks, one of the {@link NetworkLoops}, and TCP connections.
     *
     * @param dedicated true for dedicated connections, false to share them with other sessions in the JVM
     */
    public static Platform system(RouterTrust trust, boolean dedicated) {
        EventLoop loop = NetworkLoops.next();
        Channels channels = new Channels(trust);
        Function<String, ManagedChannel> connect = address -> channels.open(address, loop);
        return new Platform(
                System::nanoTime,
                InstantSource.system(),
                peer -> loop,
                dedicated
                        ? connect
                        : address -> SHARED.take(
                                new SharedChannels.PoolKey(address, loop, trust), () -> connect.apply(address)),
                () -> ThreadLocalRandom.current().nextDouble());
    }
}
