package io.peerlink.server.config;

import io.peerlink.statemachine.MessageRetention;
import io.peerlink.statemachine.StateView;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The retentions of messages, session incarnations and receipts, and the delay before erased content is purged. Immutable.
 *
 * <p>The configuration holds the default for a key that is not set. That default must not delete what an earlier setting has kept, so
 * whatever deletes data uses {@link #inForce}.
 *
 * <p>If {@code retention.history} is not set, a cluster that has had an issuer keeps its conversations for good, because people write
 * them. What programs leave behind keeps the default.
 *
 * @param history for conversations
 * @param records for ended schedules, the index of replies, and replies to jobs between programs; at most {@code history}
 * @param setKeys the keys of {@link #byKey} that the configuration sets
 */
public record Retention(
        Duration history,
        Duration records,
        Duration jobs,
        Duration max,
        Duration incarnations,
        Duration receipts,
        Duration purgeDelay,
        Set<String> setKeys) {
    /** The longest retention. */
    public static final Duration FOR_GOOD = Duration.ofDays(36_500);

    /** The key under which the cluster records {@link #FOR_GOOD} as its default, so that a router without the issuers deletes nothing. */
    public static final String ISSUERS = "access.issuers";

    static final Duration HISTORY_DEFAULT = Duration.ofDays(7);

    public static final String HISTORY = "retention.history";
    static final String JOBS = "retention.jobs";
    static final String MAX = "retention.max";
    static final String INCARNATIONS = "retention.incarnations";
    static final String RECEIPTS = "retention.receipts";

    /** Returns the retentions by their configuration keys, under which the cluster records them. */
    public Map<String, Duration> byKey() {
        return Map.of(HISTORY, history, JOBS, jobs, MAX, max, INCARNATIONS, incarnations, RECEIPTS, receipts);
    }

    /** Returns the values that this configuration asks the cluster to record. Zero withdraws a record. */
    public Map<String, Duration> toRecord() {
        Map<String, Duration> values = new TreeMap<>(byKey());
        values.keySet().retainAll(setKeys);
        if (setKeys.contains(HISTORY)) {
            values.put(ISSUERS, Duration.ZERO);
        } else if (history.equals(FOR_GOOD)) {
            values.put(ISSUERS, FOR_GOOD);
        }
        return values;
    }

    /** Replaces each default by the cluster's recorded value, if that is longer. */
    public Retention inForce(StateView view) {
        return inForce(view::recordedRetentionMs);
    }

    /** @param recordedMs returns 0 for a key without a record */
    public Retention inForce(ToLongFunction<String> recordedMs) {
        Duration forPrograms = choose(HISTORY, records, records, recordedMs);
        Duration forPeople = Duration.ofMillis(Math.max(history.toMillis(), recordedMs.applyAsLong(ISSUERS)));
        Duration kept = choose(HISTORY, history, forPeople, recordedMs);
        return new Retention(
                kept,
                forPrograms,
                choose(JOBS, jobs, forPrograms, recordedMs),
                choose(MAX, max, kept, recordedMs),
                choose(INCARNATIONS, incarnations, incarnations, recordedMs),
                choose(RECEIPTS, receipts, receipts, recordedMs),
                purgeDelay,
                setKeys);
    }

    private Duration choose(String key, Duration configured, Duration byDefault, ToLongFunction<String> recordedMs) {
        return setKeys.contains(key)
                ? configured
                : Duration.ofMillis(Math.max(byDefault.toMillis(), recordedMs.applyAsLong(key)));
    }

    public MessageRetention ofMessages() {
        return new MessageRetention(history.toMillis(), jobs.toMillis(), max.toMillis(), records.toMillis());
    }
}
