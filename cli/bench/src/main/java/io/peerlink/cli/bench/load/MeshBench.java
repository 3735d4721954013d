package io.peerlink.cli.bench.load;

import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Sends messages between random pairs of online peers, and checks that each arrives once and in order. */
final class MeshBench implements AutoCloseable {
    private final WindowedLoad.Plan plan;
    private final WindowedLoad load;
    private final List<LoadReceiver> members = new CopyOnWriteArrayList<>();
    private final LoadMeter acknowledgements = new LoadMeter();
    private final LoadMeter deliveries = new LoadMeter();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong receipts = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();

    /** Only the sending thread uses these. The fixed seed gives every run the same pairs. */
    private final SplittableRandom random = new SplittableRandom(1);

    private long sent;

    MeshBench(WindowedLoad.Plan plan) {
        this.plan = plan;
        this.load = new WindowedLoad(plan);
    }

    void connect(BenchPeers peers, int count) {
        peers.withOwnConnections().connectEach(count, client -> {
            LoadReceiver member = new LoadReceiver(client, deliveries);
            members.add(member);
            client.onReceipt(receipt -> receipts.incrementAndGet());
            member.subscribe(load::complete);
        });
    }

    Measurement run(Consumer<String> progress) throws InterruptedException {
        boolean complete = load.run(this::send, List.of(acknowledgements, deliveries), progress);
        for (LoadReceiver member : members) {
            complete = complete && member.drain(BenchPeers.TIMEOUT);
        }
        long doubled = members.stream().mapToLong(LoadReceiver::doubled).sum();
        long delivered = members.stream().mapToLong(LoadReceiver::delivered).sum();
        long lost = Math.max(0, acknowledged.get() - (delivered - doubled));
        boolean good = complete
                && lost == 0
                && doubled == 0
                && errors.get() == 0
                && load.missed() == 0
                && deliveries.count() > 0;
        return new Measurement("mesh", good)
                .timing("acknowledged", "acknowledged_", acknowledgements)
                .timing("delivered", "", deliveries)
                .count("peers", members.size())
                .count("in_flight", plan.inFlight())
                .count("size", plan.size())
                .count("acknowledged", acknowledged.get())
                .count("delivered", delivered)
                .count("receipts", receipts.get())
                .count("lost", lost)
                .count("doubled", doubled)
                .count("missed", load.missed())
                .count("errors", errors.get());
    }

    private void send(long dueNanos) {
        int from = random.nextInt(members.size());
        int to = (from + 1 + random.nextInt(members.size() - 1)) % members.size();
        PeerLinkClient sender = members.get(from).client();
        byte[] body = new LoadBody(sent++, dueNanos).bytes(plan.size());
        sender.sendAsync(OutgoingMessage.bytes(members.get(to).client().name(), body, SendChannel.CONTENT_TYPE))
                .whenComplete((receipt, failure) -> {
                    if (failure == null) {
                        acknowledged.incrementAndGet();
                        acknowledgements.add(dueNanos);
                    } else {
                        errors.incrementAndGet();
                        load.complete();
                    }
                });
    }

    @Override
    public void close() {
        members.forEach(LoadReceiver::close);
    }
}
