package io.peerlink.cli.options;

import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.Table;
import io.peerlink.client.Page;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of a command that prints a paged list. It holds one page in memory at a time. */
public final class ListOptions {
    private static final int PAGE_SIZE = 100;

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            description = "at most N rows (default: 100)")
    private long limit = PAGE_SIZE;

    @Option(names = "--all", description = "list every row")
    private boolean all;

    /** Lays out the entries of one page. */
    public interface Layout<T> {
        Table of(List<T> items) throws InterruptedException;
    }

    /** Reads one page, and blocks until it has arrived. */
    public interface Source<T> {
        Page<T> read(String cursor, int size) throws InterruptedException;
    }

    /** Prints pages up to the limit. */
    public <T> void print(Printer printer, Source<T> pages, Layout<T> layout) throws InterruptedException {
        if (limit < 1) {
            throw new IllegalArgumentException("--limit must be at least 1");
        }
        long left = all ? Long.MAX_VALUE : limit;
        boolean printed = false;
        String cursor = "";
        do {
            Page<T> page = pages.read(cursor, (int) Math.min(left, PAGE_SIZE));
            if (!page.items().isEmpty() || (!printed && !page.more())) {
                printer.print(layout.of(page.items()));
                printed = true;
            }
            left -= page.items().size();
            cursor = page.cursor();
        } while (!cursor.isEmpty() && left > 0 && !System.out.checkError());
        if (!cursor.isEmpty() && left <= 0) {
            System.err.println("hint: the list continues; use --limit or --all");
        }
    }
}
