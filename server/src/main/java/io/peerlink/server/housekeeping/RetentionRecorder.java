package io.peerlink.server.housekeeping;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.RecordRetentions;
import io.peerlink.server.config.Retention;
import io.peerlink.server.config.UnsetRetentions;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.server.submit.OutcomeCallback;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView;
import io.peerlink.text.Durations;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records this router's retentions in the cluster, and tracks those that are in force. Thread-safe.
 *
 * <p>A router proposes its values once after its start, and a leader once in its term, so routers with different values do not take turns.
 * Only the leader can shorten a record, because only its values delete data.
 */
public final class RetentionRecorder {
    private static final Logger LOGGER = LoggerFactory.getLogger(RetentionRecorder.class);

    private final Retention configured;
    private final LinearizableReads reads;
    private final CommandBatcher batcher;
    private final UnsetRetentions unset;
    private volatile Retention inForce;
    private volatile boolean mayPropose = true;
    private Map<String, Long> known = Map.of();
    private boolean leading;

    public RetentionRecorder(
            Retention configured, LinearizableReads reads, CommandBatcher batcher, UnsetRetentions unset) {
        this.configured = configured;
        this.reads = reads;
        this.batcher = batcher;
        this.unset = unset;
        this.inForce = configured;
    }

    /** Returns the retentions as of the last poll, without blocking. Whatever deletes data must use {@link Retention#inForce} instead. */
    public Retention inForce() {
        return inForce;
    }

    public synchronized void setLeading(boolean leads) {
        leading = leads;
        if (leads) {
            mayPropose = true;
            poll();
        }
    }

    /** Reads the records, and proposes this router's values if they differ. */
    public synchronized void poll() {
        try {
            if (reads.read(StateView::clusterFormat) < Formats.VERSION_0_8) {
                return;
            }
            SortedMap<String, Long> recorded = new TreeMap<>();
            Stream.concat(configured.byKey().keySet().stream(), Stream.of(Retention.ISSUERS))
                    .forEach(key -> recorded.put(key, reads.read(view -> view.recordedRetentionMs(key))));
            if (!recorded.equals(known)) {
                adopt(recorded);
            }
            if (mayPropose) {
                propose(recorded);
            }
        } catch (LogUnavailableException e) {
            LOGGER.debug("cannot read the recorded retentions now", e);
        }
    }

    private void adopt(Map<String, Long> recorded) {
        Retention now = configured.inForce(key -> recorded.getOrDefault(key, 0L));
        inForce = now;
        now.byKey().forEach((key, value) -> {
            long recordedMs = recordedMs(recorded, key);
            Retention withoutRecord =
                    configured.inForce(other -> isRecordOf(key, other) ? 0 : recorded.getOrDefault(other, 0L));
            boolean isKept = !value.equals(withoutRecord.byKey().get(key));
            unset.report(key, isKept ? Optional.of(Durations.format(value)) : Optional.empty());
            if (value.toMillis() < recordedMs && recordedMs != recordedMs(known, key)) {
                LOGGER.warn(
                        "{} is {}, which is shorter than its recorded value of {}; while this router leads, the cluster deletes what is older",
                        key,
                        Durations.format(value),
                        Durations.format(Duration.ofMillis(recordedMs)));
            }
        });
        known = recorded;
    }

    private static boolean isRecordOf(String key, String record) {
        return record.equals(key) || (record.equals(Retention.ISSUERS) && key.equals(Retention.HISTORY));
    }

    private static long recordedMs(Map<String, Long> recorded, String key) {
        return recorded.entrySet().stream()
                .filter(record -> isRecordOf(key, record.getKey()))
                .mapToLong(Map.Entry::getValue)
                .max()
                .orElse(0);
    }

    private void propose(SortedMap<String, Long> recorded) {
        RecordRetentions.Builder command = RecordRetentions.newBuilder().setMayShorten(leading);
        configured.toRecord().forEach((key, value) -> {
            long recordedMs = recorded.getOrDefault(key, 0L);
            if (leading ? value.toMillis() != recordedMs : value.toMillis() > recordedMs) {
                command.addRetentionsBuilder().setKey(key).setMs(value.toMillis());
            }
        });
        if (command.getRetentionsCount() > 0) {
            mayPropose = false;
            batcher.submit(
                    CommandBatcher.ROUTER,
                    Command.newBuilder().setRecordRetentions(command).build(),
                    new Recorded());
        }
    }

    private final class Recorded implements OutcomeCallback {
        @Override
        public void onOutcome(Outcome outcome) {
            if (!(outcome instanceof Outcome.Done)) {
                mayPropose = true;
            }
        }

        @Override
        public void onUnknown(String reason, Optional<String> leaderAddress) {
            mayPropose = true;
        }
    }
}
