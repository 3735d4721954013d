package io.peerlink.server.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.peerlink.server.raft.node.RaftNode;
import io.peerlink.statemachine.StateView.Backlog;
import io.peerlink.statemachine.store.StoreUsage;
import java.util.function.ToDoubleFunction;

/** The metrics for RocksDB's resource usage and the inbox backlog. */
final class StoreMeters {
    private final MeterRegistry registry;
    private final RaftNode raft;

    private StoreMeters(MeterRegistry registry, RaftNode raft) {
        this.registry = registry;
        this.raft = raft;
    }

    static void register(MeterRegistry registry, RaftNode raft, BacklogWatch backlog) {
        StoreMeters meters = new StoreMeters(registry, raft);
        meters.gauge(
                "peerlink.rocksdb.table.bytes",
                "Size of the live RocksDB table and blob files",
                StoreUsage::tableBytes);
        meters.gauge("peerlink.rocksdb.memtable.bytes", "Size of the RocksDB memtables", StoreUsage::memtableBytes);
        meters.gauge(
                "peerlink.rocksdb.reader.bytes",
                "Memory used by RocksDB indexes, filters and cached blocks",
                StoreUsage::readerBytes);
        meters.gauge("peerlink.rocksdb.rows", "Estimated number of rows", StoreUsage::rows);
        meters.gauge(
                "peerlink.rocksdb.pending.compaction.bytes",
                "Estimated bytes that compaction has to rewrite",
                StoreUsage::pendingCompactionBytes);
        meters.gauge("peerlink.rocksdb.running.compactions", "Compactions in progress", StoreUsage::runningCompactions);
        meters.backlog(
                backlog,
                "peerlink.backlog.entries",
                "Unconfirmed messages and receipts in all inboxes",
                Backlog::entries);
        meters.backlog(
                backlog, "peerlink.backlog.peers", "Peers with unconfirmed messages or receipts", Backlog::peers);
    }

    private void gauge(String name, String description, ToDoubleFunction<StoreUsage> value) {
        Gauge.builder(
                        name,
                        raft,
                        node -> node.storeUsage().map(value::applyAsDouble).orElse(Double.NaN))
                .description(description)
                .register(registry);
    }

    private void backlog(BacklogWatch backlog, String name, String description, ToDoubleFunction<Backlog> value) {
        Gauge.builder(name, backlog, watch -> value.applyAsDouble(watch.now()))
                .description(description)
                .strongReference(true)
                .register(registry);
    }
}
