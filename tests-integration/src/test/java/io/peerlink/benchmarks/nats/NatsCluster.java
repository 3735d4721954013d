package io.peerlink.benchmarks.nats;

import io.peerlink.cli.CliException;
import io.peerlink.cli.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Three NATS servers with JetStream on loopback, as {@code nats-server} comes: it syncs its files every two minutes. Or synced, which
 * version 2.9 has no setting for: their directories have the file system's attribute S, so that each write is on disk before it returns.
 */
final class NatsCluster implements AutoCloseable {
    private static final int SERVERS = 3;
    private static final int END_SECONDS = 10;
    private static final String HOST = "127.0.0.1";

    private final List<Process> processes = new ArrayList<>();
    private final String clients;

    private NatsCluster(String clients) {
        this.clients = clients;
    }

    /**
     * Starts them; they find each other while a client's first requests wait.
     *
     * @param directory for their data and logs
     * @param synced whether a message is on the disks of a majority before it is acknowledged, as with PeerLink
     */
    static NatsCluster start(Path directory, boolean synced) throws IOException, InterruptedException {
        List<Integer> ports = freePorts(2 * SERVERS);
        List<Integer> own = ports.subList(SERVERS, 2 * SERVERS);
        NatsCluster cluster = new NatsCluster(urls(ports.subList(0, SERVERS)));
        for (int i = 0; i < SERVERS; i++) {
            Path data = Files.createDirectory(directory.resolve("nats" + i));
            if (synced) {
                syncEachWrite(data);
            }
            List<String> command = List.of(
                    "nats-server",
                    "--jetstream",
                    "--name=n" + i,
                    "--addr=" + HOST,
                    "--port=" + ports.get(i),
                    "--store_dir=" + data,
                    "--cluster_name=rival",
                    "--cluster=nats://" + HOST + ':' + own.get(i),
                    "--routes=" + urls(own),
                    "--log=" + directory.resolve("nats" + i + ".log"));
            try {
                cluster.processes.add(new ProcessBuilder(command).start());
            } catch (IOException e) {
                cluster.close();
                throw new CliException(
                        ExitCode.USAGE,
                        "NO_NATS",
                        "nats-server cannot be started",
                        "Debian: apt-get install nats-server");
            }
        }
        return cluster;
    }

    /** What is made in the directory inherits it. */
    private static void syncEachWrite(Path directory) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("chattr", "+S", directory.toString())
                .redirectErrorStream(true)
                .start();
        String words = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new CliException(
                    ExitCode.USAGE,
                    "NO_SYNC",
                    "writes to " + directory + " cannot be made to wait for the disk: " + words.strip(),
                    "needs root, and ext4 where temporary files are (JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=DIRECTORY)");
        }
    }

    /** Where clients connect, with commas. */
    String clients() {
        return clients;
    }

    private static String urls(List<Integer> ports) {
        return ports.stream().map(port -> "nats://" + HOST + ':' + port).collect(Collectors.joining(","));
    }

    /** Held together, so that they differ. */
    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                held.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }

    @Override
    public void close() {
        processes.forEach(Process::destroy);
        for (Process process : processes) {
            try {
                if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                }
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
            }
        }
    }
}
