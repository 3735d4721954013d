package io.peerlink.server.identity;

import io.peerlink.server.disk.DurableFiles;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A small properties file that is replaced atomically. After a power failure, it has either the old or the new content.
 *
 * @param path the file; the first write creates its directory
 */
record PropertiesFile(Path path) {
    /**
     * Returns true unless the file is known to be missing. An inaccessible file must cause a read error, because treating it as missing
     * would give the router a new identity.
     */
    boolean exists() {
        return !Files.notExists(path);
    }

    /** Returns the properties, or an empty map if the file is missing. */
    SortedMap<String, String> read() {
        SortedMap<String, String> values = new TreeMap<>();
        if (!exists()) {
            return values;
        }
        try (Reader text = new StringReader(Files.readString(path))) {
            Properties properties = new Properties();
            properties.load(text);
            properties.stringPropertyNames().forEach(name -> values.put(name, properties.getProperty(name)));
            return values;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + path, e);
        }
    }

    /** Replaces the file durably. Only backslashes in values are escaped, so names and values must be plain text. */
    void write(Map<String, String> values) {
        StringBuilder text = new StringBuilder();
        values.forEach((name, value) -> text.append(name)
                .append('=')
                .append(value.replace("\\", "\\\\"))
                .append('\n'));
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            DurableFiles.replace(path, ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.UTF_8)), ".tmp");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + path, e);
        }
    }
}
