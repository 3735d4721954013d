package io.peerlink.benchmarks.comparison;

import static io.peerlink.testing.Timeouts.PATIENCE;

import com.google.gson.JsonObject;
import io.nats.client.Connection;
import io.nats.client.ConsumeOptions;
import io.nats.client.Dispatcher;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.MessageHandler;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PushSubscribeOptions;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamState;
import io.peerlink.cli.local.Polling;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The workloads of {@code peerlink bench} on a JetStream stream with three replicas. Every client has its own connection to the
 * stream's leader, and every publication is acknowledged. The last line of output has the figures under the same names.
 */
@Command(name = "nats-load", sortOptions = false)
public final class NatsLoad implements Callable<Integer> {
    private static final String STREAM = "load";
    private static final long STREAM_BYTES_MAX = 4L << 30;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int UNCONFIRMED_MAX = 20_000;

    /** A receiver confirms cumulatively, as PeerLink's does: when it has caught up, and at least this often. */
    private static final int CONFIRM_EVERY = 500;

    /** As in {@code peerlink bench queue}. */
    private static final int WORKERS = 8;

    private static final int PREFETCH = 500;

    /** As in {@code peerlink bench mesh} and {@code bench scatter}. */
    private static final int MESH_PEERS = 100;

    private static final int SCATTER_RECIPIENTS = 2_000;

    @Parameters(description = "send, latency, deliver, queue, mesh or scatter")
    private String workload = "";

    @Option(names = "--servers", required = true, split = ",")
    private List<String> servers = List.of();

    @Option(names = "--senders", defaultValue = "1")
    private int senders;

    @Option(names = "--in-flight", defaultValue = "1000")
    private int inFlight;

    @Option(names = "--own-connections", description = "always in force")
    @SuppressWarnings("unused")
    private boolean ownConnections;

    @Option(names = "--size", defaultValue = "100")
    private int size;

    @Option(
            names = "--rate",
            description = "messages per second; 0 means as many as --in-flight allows",
            defaultValue = "0")
    private int rate;

    @Option(names = "--duration", description = "seconds", defaultValue = "10")
    private int duration;

    @Option(names = "--warmup", description = "seconds", defaultValue = "5")
    private int warmUp;

    @Option(
            names = "--max-age",
            description = "seconds that the stream keeps a message; 0 means no limit",
            defaultValue = "0")
    private int maxAge;

    @Option(names = "--fast-ingest", description = "uses cumulative acknowledgements instead of one for each message")
    private boolean fastIngest;

    private final Histogram micros = new ConcurrentHistogram(3);
    private final AtomicLong failures = new AtomicLong();

    /** The number of jobs that the producer may still add before the workers must take one. */
    private final Semaphore lead = new Semaphore(2 * WORKERS * PREFETCH + 1_000);

    private volatile boolean measuring;
    private volatile boolean stopped;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new NatsLoad()).execute(arguments));
    }

    static StreamConfiguration.Builder stream(String name) {
        return StreamConfiguration.builder()
                .name(name)
                .subjects(name + ".>")
                .replicas(3)
                .storageType(StorageType.File)
                .maxBytes(STREAM_BYTES_MAX);
    }

    /** The index of the stream's leader among the servers, which are named n0, n1 and n2. */
    static int leaderOf(String stream, Connection connection) throws IOException, JetStreamApiException {
        String leader = connection
                .jetStreamManagement()
                .getStreamInfo(stream)
                .getClusterInfo()
                .getLeader();
        return Integer.parseInt(leader.substring(1));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, JetStreamApiException {
        Connection first = connect();
        JetStreamManagement management = first.jetStreamManagement();
        createStream(management);
        if (fastIngest) {
            FastIngest.allow(first, management.getStreamInfo(STREAM).getConfiguration());
        }
        servers = List.of(servers.get(leaderOf(STREAM, first)));
        switch (workload) {
            case "latency" -> inFlight = 1;
            case "deliver" -> receive(STREAM, STREAM + ".>", () -> {});
            case "queue" -> work(management);
            default -> {}
        }
        startSenders();
        TimeUnit.SECONDS.sleep(warmUp);
        long confirmedBefore = confirmedJobs(management);
        long start = System.nanoTime();
        measuring = true;
        TimeUnit.SECONDS.sleep(duration);
        measuring = false;
        long count = isQueue() ? confirmedJobs(management) - confirmedBefore : micros.getTotalCount();
        double seconds = (System.nanoTime() - start) / 1e9;
        stopped = true;
        report(count / seconds);
        return count == 0 ? 1 : 0;
    }

    private void startSenders() throws IOException, InterruptedException, JetStreamApiException {
        switch (workload) {
            case "mesh" -> startMesh();
            case "scatter" -> {
                AtomicLong sent = new AtomicLong();
                startSender(publisher(connect()), () -> subject(sent.getAndIncrement() % SCATTER_RECIPIENTS));
            }
            default -> {
                for (int i = 0; i < senders; i++) {
                    String subject = subject(i);
                    startSender(publisher(connect()), () -> subject);
                }
            }
        }
    }

    private Publisher publisher(Connection connection) throws IOException {
        return fastIngest ? new FastIngest(connection) : Publisher.asynchronous(connection.jetStream());
    }

    private static String subject(long number) {
        return STREAM + '.' + number;
    }

    /** Each peer has a connection, a subject and a replicated consumer. NATS has no receipts. */
    private void startMesh() throws IOException, InterruptedException, JetStreamApiException {
        Semaphore undelivered = new Semaphore(inFlight);
        List<Publisher> peers = new ArrayList<>();
        for (int peer = 0; peer < MESH_PEERS; peer++) {
            peers.add(publisher(receive("peer-" + peer, subject(peer), undelivered::release)));
        }
        SplittableRandom random = new SplittableRandom(1);
        LongConsumer sendOne = dueNanos -> {
            undelivered.acquireUninterruptibly();
            int from = random.nextInt(MESH_PEERS);
            int to = (from + 1 + random.nextInt(MESH_PEERS - 1)) % MESH_PEERS;
            send(peers.get(from), subject(to), rate == 0 ? System.nanoTime() : dueNanos, () -> {});
        };
        startThread(() -> pace(sendOne));
    }

    private boolean isQueue() {
        return workload.equals("queue");
    }

    private Connection connect() throws IOException, InterruptedException {
        return Nats.connect(Options.builder()
                .servers(servers.toArray(String[]::new))
                .maxMessagesInOutgoingQueue(0)
                .errorListener(new ErrorListener() {})
                .build());
    }

    /** Replaces the stream of the previous workload. The servers may still be electing their leaders. */
    private void createStream(JetStreamManagement management) throws InterruptedException {
        Polling.until("the stream", PATIENCE, () -> {
            try {
                if (management.getStreamNames().contains(STREAM)) {
                    management.deleteStream(STREAM);
                }
                management.addStream(stream(STREAM)
                        .maxAge(Duration.ofSeconds(maxAge))
                        .retentionPolicy(isQueue() ? RetentionPolicy.WorkQueue : RetentionPolicy.Limits)
                        .build());
                return true;
            } catch (IOException | JetStreamApiException e) {
                System.err.println("retrying to create the stream: " + e.getMessage());
                return false;
            }
        });
    }

    /** The consumer is durable, so its confirmations are replicated as PeerLink's are. */
    private Connection receive(String consumer, String subject, Runnable then)
            throws IOException, InterruptedException, JetStreamApiException {
        PushSubscribeOptions options = PushSubscribeOptions.builder()
                .durable(consumer)
                .configuration(ConsumerConfiguration.builder()
                        .ackPolicy(AckPolicy.All)
                        .maxAckPending(UNCONFIRMED_MAX)
                        .build())
                .build();
        Connection connection = connect();
        Dispatcher dispatcher = connection.createDispatcher();
        AtomicLong received = new AtomicLong();
        MessageHandler handler = message -> {
            if (received.incrementAndGet() % CONFIRM_EVERY == 0 || dispatcher.getPendingMessageCount() == 0) {
                message.ack();
            }
            record(ByteBuffer.wrap(message.getData()).getLong());
            then.run();
        };
        connection.jetStream().subscribe(subject, dispatcher, handler, false, options);
        return connection;
    }

    /** A work-queue stream requires an acknowledgement for each message. */
    private void work(JetStreamManagement management) throws IOException, InterruptedException, JetStreamApiException {
        management.addOrUpdateConsumer(
                STREAM,
                ConsumerConfiguration.builder()
                        .durable(STREAM)
                        .ackPolicy(AckPolicy.Explicit)
                        .maxAckPending(UNCONFIRMED_MAX)
                        .build());
        for (int i = 0; i < WORKERS; i++) {
            connect()
                    .getConsumerContext(STREAM, STREAM)
                    .consume(ConsumeOptions.builder().batchSize(PREFETCH).build(), job -> {
                        job.ack();
                        lead.release();
                    });
        }
    }

    /** A work-queue stream deletes a job once its acknowledgement is committed. */
    private long confirmedJobs(JetStreamManagement management) throws IOException, JetStreamApiException {
        if (!isQueue()) {
            return 0;
        }
        StreamState state = management.getStreamInfo(STREAM).getStreamState();
        return state.getLastSequence() - state.getMsgCount();
    }

    private void startSender(Publisher publisher, Supplier<String> subject) {
        if (rate == 0 && !isQueue()) {
            for (int i = 0; i < inFlight; i++) {
                keepSending(publisher, subject);
            }
            return;
        }
        startThread(
                isQueue()
                        ? () -> produce(publisher, subject.get())
                        : () -> pace(due -> send(publisher, subject.get(), due, () -> {})));
    }

    private static void startThread(Runnable sending) {
        Thread sender = new Thread(sending, "sender");
        sender.setDaemon(true);
        sender.start();
    }

    private void keepSending(Publisher publisher, Supplier<String> subject) {
        if (!stopped) {
            send(publisher, subject.get(), System.nanoTime(), () -> keepSending(publisher, subject));
        }
    }

    private void produce(Publisher publisher, String subject) {
        Semaphore window = new Semaphore(inFlight);
        while (!stopped) {
            lead.acquireUninterruptibly();
            window.acquireUninterruptibly();
            send(publisher, subject, System.nanoTime(), window::release);
        }
    }

    private void pace(LongConsumer sendOne) {
        long step = rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / rate;
        for (long due = System.nanoTime(); !stopped; due += step) {
            for (long early = due - System.nanoTime(); early > 0; early = due - System.nanoTime()) {
                LockSupport.parkNanos(early);
            }
            sendOne.accept(due);
        }
    }

    private void send(Publisher publisher, String subject, long dueNanos, Runnable then) {
        byte[] body = ByteBuffer.allocate(size).putLong(dueNanos).array();
        publisher.publish(subject, body, acknowledged -> {
            if (!acknowledged && !stopped) {
                failures.incrementAndGet();
            } else if (!workload.equals("deliver") && !workload.equals("mesh")) {
                record(dueNanos);
            }
            then.run();
        });
    }

    private void record(long dueNanos) {
        if (measuring) {
            micros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - dueNanos));
        }
    }

    private void report(double perSecond) {
        JsonObject figures = new JsonObject();
        figures.addProperty("rate", Math.round(perSecond));
        figures.addProperty("p50_us", micros.getValueAtPercentile(50));
        figures.addProperty("p99_us", micros.getValueAtPercentile(99));
        figures.addProperty("errors", failures.get());
        System.out.println(figures);
    }
}
