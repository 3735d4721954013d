package io.peerlink.benchmarks.nats;

import com.google.gson.JsonObject;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PushSubscribeOptions;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import io.peerlink.cli.local.Polling;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The load of {@code peerlink bench send} and {@code deliver} on NATS JetStream: a stream of three replicas, a connection for each
 * sender, each publication acknowledged, each delivery confirmed. Its last line has the figures under the same names; failed
 * publications are one of them.
 */
@Command(name = "nats-load", sortOptions = false)
public final class NatsLoad implements Callable<Integer> {
    private static final String STREAM = "load";
    private static final long STREAM_BYTES_MAX = 4L << 30;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** More than are ever on their way here. */
    private static final int UNCONFIRMED_MAX = 20_000;

    @Option(names = "--servers", required = true)
    private String servers = "";

    @Option(names = "--senders", defaultValue = "1")
    private int senders;

    @Option(names = "--in-flight", defaultValue = "1000")
    private int inFlight;

    @Option(names = "--size", defaultValue = "100")
    private int size;

    @Option(
            names = "--rate",
            description = "of one sender, a second; 0: as --in-flight lets through",
            defaultValue = "0")
    private int rate;

    @Option(names = "--deliver", description = "times deliveries, not acknowledgements")
    private boolean deliver;

    @Option(names = "--duration", description = "seconds", defaultValue = "10")
    private int duration;

    @Option(names = "--warmup", description = "seconds", defaultValue = "5")
    private int warmUp;

    private final Histogram micros = new ConcurrentHistogram(3);
    private final AtomicLong failures = new AtomicLong();
    private volatile boolean measuring;
    private volatile boolean stopped;

    public static void main(String[] arguments) {
        System.exit(new picocli.CommandLine(new NatsLoad()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, JetStreamApiException {
        Connection first = connect();
        makeStream(first.jetStreamManagement());
        toLeader(first.jetStreamManagement());
        if (deliver) {
            receive(connect());
        }
        for (int i = 0; i < senders; i++) {
            JetStream stream = connect().jetStream();
            String subject = STREAM + '.' + i;
            if (rate > 0) {
                Thread pacer = new Thread(() -> pace(stream, subject), "pacer");
                pacer.setDaemon(true);
                pacer.start();
            } else {
                for (int j = 0; j < inFlight; j++) {
                    keepSending(stream, subject);
                }
            }
        }
        TimeUnit.SECONDS.sleep(warmUp);
        long start = System.nanoTime();
        measuring = true;
        TimeUnit.SECONDS.sleep(duration);
        measuring = false;
        double seconds = (System.nanoTime() - start) / (double) TimeUnit.SECONDS.toNanos(1);
        stopped = true;
        report(seconds);
        return micros.getTotalCount() == 0 ? 1 : 0;
    }

    private Connection connect() throws IOException, InterruptedException {
        return Nats.connect(Options.builder()
                .servers(servers.split(","))
                .maxMessagesInOutgoingQueue(0)
                .errorListener(new ErrorListener() {})
                .build());
    }

    /** As PeerLink's clients go to their leader. The servers are called n0, n1 and n2, in the order of the list. */
    private void toLeader(JetStreamManagement management) throws IOException, JetStreamApiException {
        String leader = management.getStreamInfo(STREAM).getClusterInfo().getLeader();
        servers = List.of(servers.split(",", -1)).get(Integer.parseInt(leader.substring(1)));
    }

    /** A new one; the servers may still be looking for each other. */
    private static void makeStream(JetStreamManagement management) throws InterruptedException {
        AtomicBoolean made = new AtomicBoolean();
        Polling.until("the stream", PATIENCE, () -> {
            try {
                if (management.getStreamNames().contains(STREAM)) {
                    management.deleteStream(STREAM);
                }
                management.addStream(StreamConfiguration.builder()
                        .name(STREAM)
                        .subjects(STREAM + ".>")
                        .replicas(3)
                        .storageType(StorageType.File)
                        .maxBytes(STREAM_BYTES_MAX)
                        .build());
                made.set(true);
            } catch (IOException | JetStreamApiException e) {
                System.err.println("not yet: " + e.getMessage());
            }
            return made.get();
        });
    }

    private void receive(Connection connection) throws IOException, JetStreamApiException {
        // Only one with a name has replicas: a confirmation that is lost with a server is worth less than PeerLink's.
        PushSubscribeOptions options = PushSubscribeOptions.builder()
                .durable("load")
                .configuration(ConsumerConfiguration.builder()
                        .ackPolicy(AckPolicy.Explicit)
                        .maxAckPending(UNCONFIRMED_MAX)
                        .build())
                .build();
        connection
                .jetStream()
                .subscribe(STREAM + ".>", connection.createDispatcher(), this::onDelivery, false, options);
    }

    private void onDelivery(Message message) {
        message.ack();
        note(ByteBuffer.wrap(message.getData()).getLong());
    }

    private void keepSending(JetStream stream, String subject) {
        if (!stopped) {
            send(stream, subject, System.nanoTime(), () -> keepSending(stream, subject));
        }
    }

    private void pace(JetStream stream, String subject) {
        long step = TimeUnit.SECONDS.toNanos(1) / rate;
        for (long due = System.nanoTime(); !stopped; due += step) {
            for (long early = due - System.nanoTime(); early > 0; early = due - System.nanoTime()) {
                LockSupport.parkNanos(early);
            }
            send(stream, subject, due, () -> {});
        }
    }

    private void send(JetStream stream, String subject, long dueNanos, Runnable then) {
        byte[] body = ByteBuffer.allocate(size).putLong(dueNanos).array();
        stream.publishAsync(subject, body).whenComplete((acknowledged, failure) -> {
            if (failure != null && !stopped) {
                failures.incrementAndGet();
            } else if (!deliver) {
                note(dueNanos);
            }
            then.run();
        });
    }

    private void note(long dueNanos) {
        if (measuring) {
            micros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - dueNanos));
        }
    }

    private void report(double seconds) {
        JsonObject figures = new JsonObject();
        figures.addProperty("rate", Math.round(micros.getTotalCount() / seconds));
        figures.addProperty("p50_us", micros.getValueAtPercentile(50));
        figures.addProperty("p99_us", micros.getValueAtPercentile(99));
        figures.addProperty("errors", failures.get());
        System.out.println(figures);
    }
}
