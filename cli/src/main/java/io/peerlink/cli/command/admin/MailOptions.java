package io.peerlink.cli.command.admin;

import com.google.gson.JsonPrimitive;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The mail relay of {@code peerlink community init}. */
final class MailOptions {
    private static final int IMPLICIT_TLS_PORT = 465;

    @Option(
            names = "--mail-host",
            required = true,
            paramLabel = "HOST",
            description = "the SMTP relay for sign-in links and unread messages")
    private String host = "";

    @Option(names = "--mail-from", required = true, paramLabel = "ADDRESS", description = "the sender of that mail")
    private String from = "";

    @Option(names = "--mail-port", paramLabel = "PORT", description = "default: 587")
    private int port = 587;

    @Option(
            names = "--mail-tls",
            paramLabel = "MODE",
            description = "starttls, implicit or none (default: implicit on port 465, else starttls)")
    private @Nullable String tls;

    @Option(names = "--mail-user", paramLabel = "NAME", description = "the login at the relay")
    private @Nullable String user;

    @Option(names = "--mail-password-file", paramLabel = "FILE", description = "its password, which is copied into DIR")
    private @Nullable Path passwordFile;

    /** Returns null without a login. */
    @Nullable Path passwordFile() {
        if ((user == null) != (passwordFile == null)) {
            throw new IllegalArgumentException("--mail-user and --mail-password-file must be given together");
        }
        return passwordFile;
    }

    /** Returns the lines of the block {@code mail}. */
    String settings(String passwordCopy) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("host", new JsonPrimitive(host));
        values.put("port", port);
        values.put("tls", new JsonPrimitive(tls != null ? tls : port == IMPLICIT_TLS_PORT ? "implicit" : "starttls"));
        values.put("from", new JsonPrimitive(from));
        if (user != null) {
            values.put("user", new JsonPrimitive(user));
            values.put("password-file", "${config-dir}/" + passwordCopy);
        }
        return values.entrySet().stream()
                .map(entry -> entry.getKey() + " = " + entry.getValue())
                .collect(Collectors.joining("\n    "));
    }
}
