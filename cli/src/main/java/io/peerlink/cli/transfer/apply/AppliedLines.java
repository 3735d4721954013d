package io.peerlink.cli.transfer.apply;

import io.peerlink.client.ImportMarks;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads and writes the routers' record of imported lines. It writes in batches after the changes, so a killed import can leave applied lines
 * unmarked. Thread-safe.
 */
final class AppliedLines {
    static final ImportMarks.Stored UNMARKED = new ImportMarks.Stored(false, false, List.of(), false);

    private static final int BATCH = 1_000;

    private final ImportMarks routers;
    private final ImportTasks tasks;
    private List<ImportMarks.Mark> unwritten = new ArrayList<>();

    AppliedLines(ImportMarks routers, ImportTasks tasks) {
        this.routers = routers;
        this.tasks = tasks;
    }

    /** Returns the key of a user or a group. */
    static ImportMarks.Key of(String name) {
        return new ImportMarks.Key(name, "", 0);
    }

    ImportMarks.Stored get(ImportMarks.Key key) {
        return get(List.of(key)).get(0);
    }

    List<ImportMarks.Stored> get(List<ImportMarks.Key> keys) {
        List<ImportMarks.Stored> found = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += BATCH) {
            List<ImportMarks.Key> part = keys.subList(from, Math.min(keys.size(), from + BATCH));
            found.addAll(tasks.call(() -> routers.get(part)));
        }
        return found;
    }

    void add(ImportMarks.Mark mark) {
        List<ImportMarks.Mark> full;
        synchronized (this) {
            unwritten.add(mark);
            full = unwritten.size() == BATCH ? take() : List.of();
        }
        write(full);
    }

    void flush() {
        write(take());
    }

    private synchronized List<ImportMarks.Mark> take() {
        List<ImportMarks.Mark> taken = unwritten;
        unwritten = new ArrayList<>();
        return taken;
    }

    private void write(List<ImportMarks.Mark> marks) {
        if (!marks.isEmpty()) {
            tasks.call(() -> routers.put(marks));
        }
    }
}
