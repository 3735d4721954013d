package io.peerlink.statemachine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/** Searches a database's files. */
public final class FileSearch {
    private FileSearch() {}

    /** Returns the names of the directory's files that contain the ASCII text. */
    public static List<String> namesWith(Path directory, String text) {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                if (contains(file, text)) {
                    names.add(file.getFileName().toString());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return names;
    }

    /** Searches the bytes, and also the rows of a table file, which may be compressed. */
    private static boolean contains(Path file, String text) throws IOException {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
            return true;
        }
        if (!file.toString().endsWith(".sst")) {
            return false;
        }
        RocksDB.loadLibrary();
        try (Options options = new Options();
                ReadOptions reading = new ReadOptions();
                SstFileReader table = new SstFileReader(options)) {
            table.open(file.toString());
            try (SstFileReaderIterator rows = table.newIterator(reading)) {
                for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                    if (new String(rows.value(), StandardCharsets.ISO_8859_1).contains(text)) {
                        return true;
                    }
                }
                rows.status();
            }
            return false;
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }
}
