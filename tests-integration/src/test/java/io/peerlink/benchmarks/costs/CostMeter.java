package io.peerlink.benchmarks.costs;

import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.store.StoreOperations;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Locale;
import java.util.function.Supplier;

/** Sums the RocksDB calls and the calling thread's CPU time for one kind of work. Not thread-safe. */
final class CostMeter {
    static final String HEADER = "| Per message | Gets | Seeks | Puts | Deletes | CPU |\n|---|---|---|---|---|---|";

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final String label;
    private final StateMachine machine;
    private StoreOperations operations = StoreOperations.NONE;
    private long nanos;

    CostMeter(String label, StateMachine machine) {
        this.label = label;
        this.machine = machine;
    }

    <T> T measure(Supplier<T> work) {
        StoreOperations before = machine.storeOperations();
        long start = THREADS.getCurrentThreadCpuTime();
        T result = work.get();
        nanos += THREADS.getCurrentThreadCpuTime() - start;
        operations = operations.plus(machine.storeOperations().minus(before));
        return result;
    }

    long nanos() {
        return nanos;
    }

    void reset() {
        operations = StoreOperations.NONE;
        nanos = 0;
    }

    String row(double messages) {
        return String.format(
                Locale.ROOT,
                "| %s | %.2f | %.2f | %.2f | %.2f | %.1f us |",
                label,
                operations.gets() / messages,
                operations.seeks() / messages,
                operations.puts() / messages,
                operations.deletes() / messages,
                nanos / 1e3 / messages);
    }
}
