package io.peerlink.cli.bench.load;

import io.peerlink.client.HistoryMessage;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Sends messages to offline peers in turn, and compares each conversation's length with its acknowledgements. */
final class ScatterBench {
    private static final int CONCURRENT_READS = 16;

    private final PeerLinkClient sender;
    private final List<String> recipients;
    private final WindowedLoad.Plan plan;
    private final WindowedLoad load;
    private final LoadMeter acknowledgements = new LoadMeter();
    private final AtomicLongArray acknowledgedByRecipient;
    private final AtomicLong errors = new AtomicLong();

    /** Only the sending thread uses it. */
    private long sent;

    ScatterBench(PeerLinkClient sender, List<String> recipients, WindowedLoad.Plan plan) {
        this.sender = sender;
        this.recipients = recipients;
        this.plan = plan;
        this.load = new WindowedLoad(plan);
        this.acknowledgedByRecipient = new AtomicLongArray(recipients.size());
    }

    Measurement run(Consumer<String> progress) throws InterruptedException {
        boolean complete = load.run(this::send, List.of(acknowledgements), progress);
        long acknowledged = 0;
        long lost = 0;
        long doubled = 0;
        for (int first = 0; first < recipients.size(); first += CONCURRENT_READS) {
            List<CompletableFuture<Long>> reads = IntStream.range(
                            first, Math.min(recipients.size(), first + CONCURRENT_READS))
                    .mapToObj(this::lastSequence)
                    .toList();
            for (int i = 0; i < reads.size(); i++) {
                long expected = acknowledgedByRecipient.get(first + i);
                long stored = reads.get(i).join();
                acknowledged += expected;
                lost += Math.max(0, expected - stored);
                doubled += Math.max(0, stored - expected);
            }
        }
        boolean good = complete
                && lost == 0
                && doubled == 0
                && errors.get() == 0
                && load.missed() == 0
                && acknowledgements.count() > 0;
        return new Measurement("scatter", good)
                .timing("acknowledged", "", acknowledgements)
                .count("recipients", recipients.size())
                .count("in_flight", plan.inFlight())
                .count("size", plan.size())
                .count("acknowledged", acknowledged)
                .count("lost", lost)
                .count("doubled", doubled)
                .count("missed", load.missed())
                .count("errors", errors.get());
    }

    private void send(long dueNanos) {
        int to = (int) (sent % recipients.size());
        byte[] body = new LoadBody(sent++, dueNanos).bytes(plan.size());
        sender.sendAsync(OutgoingMessage.bytes(recipients.get(to), body, SendChannel.CONTENT_TYPE))
                .whenComplete((receipt, failure) -> {
                    if (failure == null) {
                        acknowledgedByRecipient.incrementAndGet(to);
                        acknowledgements.add(dueNanos);
                    } else {
                        errors.incrementAndGet();
                    }
                    load.complete();
                });
    }

    private CompletableFuture<Long> lastSequence(int recipient) {
        if (acknowledgedByRecipient.get(recipient) == 0) {
            return CompletableFuture.completedFuture(0L);
        }
        return sender.history(recipients.get(recipient), 0, 1).thenApply(page -> {
            List<HistoryMessage> newest = page.messages();
            return newest.isEmpty() ? 0 : newest.get(0).id().sequence();
        });
    }
}
