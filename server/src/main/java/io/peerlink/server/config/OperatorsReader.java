package io.peerlink.server.config;

import com.google.protobuf.ByteString;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigSyntax;
import io.peerlink.server.config.ServerConfig.Operator;
import io.peerlink.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Converts lists of operators to records, and reports invalid and duplicate entries. */
final class OperatorsReader {
    private static final List<String> KEYS = List.of("name", "key", "role");
    private static final String LIST = "operators";
    private static final long FILE_BYTES_MAX = 1024 * 1024;

    private final List<Operator> operators = new ArrayList<>();
    private final List<String> problems;

    OperatorsReader(List<String> problems) {
        this.problems = problems;
    }

    /** Returns the operators added so far. */
    List<Operator> operators() {
        return List.copyOf(operators);
    }

    /**
     * Reads an operators file.
     *
     * @throws IOException if the file is unreadable or has unsafe permissions
     */
    static UserText text(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file) || Files.size(file) > FILE_BYTES_MAX) {
            throw new IOException(file + ": must be a readable file of at most 1 MiB");
        }
        Optional<String> fault = FilePermissions.fault(file);
        if (fault.isPresent()) {
            throw new IOException(file + ": " + fault.get());
        }
        return UserText.decode(Files.readAllBytes(file));
    }

    /** Adds the operators from the text of an operators file, which is HOCON with the single key {@code operators}. */
    void addFromText(UserText text, Path file) {
        try {
            Config content = new HoconText(text, file.toString(), ConfigSyntax.CONF)
                    .parse(new NoIncludes())
                    .resolve();
            for (String key : content.root().keySet()) {
                if (!key.equals(LIST)) {
                    problems.add(file + ": unknown key " + key + "; the only valid key in this file is operators");
                }
            }
            if (content.hasPath(LIST)) {
                addEntries(content.getConfigList(LIST), "");
            }
        } catch (com.typesafe.config.ConfigException e) {
            problems.add(String.valueOf(e.getMessage()));
        } catch (StackOverflowError e) {
            problems.add(file + ConfigLoader.TOO_DEEP);
        }
    }

    /**
     * Adds the operators from a list of entries.
     *
     * @param where the text between the file and line and the description in each problem
     */
    void addEntries(List<? extends Config> entries, String where) {
        for (Config entry : entries) {
            String place = ConfigLoader.at(entry.origin()) + where;
            try {
                addOperator(operator(place, entry), place);
            } catch (com.typesafe.config.ConfigException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Adds one operator, and reports a duplicate name or key. */
    void addOperator(Operator read, String place) {
        if (operators.stream().anyMatch(known -> known.name().equals(read.name()))) {
            problems.add(place + "name \"" + read.name() + "\" is given twice");
        }
        if (operators.stream().anyMatch(known -> known.publicKey().equals(read.publicKey()))) {
            problems.add(place + "\"" + read.name() + "\" has the same key as another operator");
        }
        operators.add(read);
    }

    private Operator operator(String place, Config entry) {
        String name = entry.getString("name");
        if (!ServerConfig.ID.matcher(name).matches() || ServerConfig.NOT_OPERATORS.contains(name)) {
            problems.add(place + "name \"" + name + "\" must match " + ServerConfig.ID.pattern()
                    + " and must not be one of " + ServerConfig.NOT_OPERATORS);
        }
        ByteString key = ByteString.EMPTY;
        try {
            key = ByteString.copyFrom(Base64.getDecoder().decode(entry.getString("key")));
            KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(key.toByteArray()));
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            problems.add(place + "the key of \"" + name + "\" is not a Base64 Ed25519 public key; \"peerlink operator"
                    + " init\" generates a key and prints the entry to add");
        }
        for (String unknown : entry.root().keySet()) {
            if (!KEYS.contains(unknown)) {
                problems.add(place + "unknown key " + unknown + "; the valid keys of an operator are " + KEYS);
            }
        }
        String role = entry.hasPathOrNull("role") ? entry.getString("role") : "admin";
        if (!role.equals("admin") && !role.equals("read-only")) {
            problems.add(place + "the role of \"" + name + "\" must be admin or read-only");
        }
        return new Operator(name, key, !role.equals("admin"));
    }
}
