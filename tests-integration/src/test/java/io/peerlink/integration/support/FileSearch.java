package io.peerlink.integration.support;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/** Finds text in files. */
public final class FileSearch {
    private FileSearch() {}

    /** Returns the files below a directory that contain this ASCII text, as relative paths. Files that vanish during the search are skipped. */
    public static List<String> containing(Path directory, String text) throws IOException {
        List<String> found = new ArrayList<>();
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try {
                    if (attributes.isRegularFile() && contains(file, text)) {
                        found.add(directory.relativize(file).toString());
                    }
                    return FileVisitResult.CONTINUE;
                } catch (IOException e) {
                    return visitFileFailed(file, e);
                }
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
        return found;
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
            try {
                table.open(file.toString());
            } catch (RocksDBException e) {
                // A router is writing or deleting the file.
                return false;
            }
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
