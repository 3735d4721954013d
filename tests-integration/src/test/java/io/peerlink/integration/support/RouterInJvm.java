package io.peerlink.integration.support;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.RouterLauncher;
import io.peerlink.server.PeerLinkServer;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.FatalFault;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A router in the test's JVM, in the place of the process that a {@link LocalRouter} would start. It reads the same configuration and writes
 * the same log file. It has no pid, and it always stops gracefully.
 */
final class RouterInJvm extends Process {
    private static final Logger LOGGER = LoggerFactory.getLogger(RouterInJvm.class);
    private static final int STOPPED = 0;
    private static final int FAILED = 1;

    private final CompletableFuture<Integer> stopStatus = new CompletableFuture<>();
    private final CountDownLatch ended = new CountDownLatch(1);

    private RouterInJvm() {}

    /** Implements {@link RouterLauncher}. */
    static Process start(LocalRouter router, ProcessBuilder command) throws IOException {
        if (command.command().contains("--join") || !router.place().prefix().isEmpty()) {
            throw needsProcess("this start command");
        }
        ServerConfig config = ConfigLoader.load(Optional.of(router.config()), Map.copyOf(command.environment()));
        RouterInJvm started = new RouterInJvm();
        RouterLog log = new RouterLog(router.id(), router.log());
        Thread main = new Thread(log, () -> started.run(config, log), "main");
        main.setDaemon(true);
        main.start();
        return started;
    }

    private void run(ServerConfig config, RouterLog log) {
        try {
            PeerLinkServer server = PeerLinkServer.startEmbedded(config, this::halt);
            stopStatus.join();
            server.close();
        } catch (IOException | RuntimeException e) {
            LOGGER.error("the router cannot start", e);
        } finally {
            stopStatus.complete(FAILED);
            log.close();
            ended.countDown();
        }
    }

    private void halt(FatalFault fault, String reason, Throwable cause) {
        LOGGER.error("router halts ({}): {}", fault, reason, cause);
        stopStatus.complete(FAILED);
    }

    static UnsupportedOperationException needsProcess(String what) {
        return new UnsupportedOperationException(what + " needs a router process; see @RouterProcesses");
    }

    @Override
    public void destroy() {
        stopStatus.complete(STOPPED);
    }

    @Override
    public boolean isAlive() {
        return ended.getCount() > 0;
    }

    @Override
    public int waitFor() throws InterruptedException {
        ended.await();
        return exitValue();
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        return ended.await(timeout, unit);
    }

    @Override
    public int exitValue() {
        if (isAlive()) {
            throw new IllegalThreadStateException("the router is running");
        }
        return stopStatus.join();
    }

    @Override
    public long pid() {
        throw needsProcess("a signal or a pid");
    }

    @Override
    public OutputStream getOutputStream() {
        return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }
}
