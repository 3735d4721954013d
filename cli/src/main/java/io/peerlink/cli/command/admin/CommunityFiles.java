package io.peerlink.cli.command.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonPrimitive;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.files.OwnerOnly;
import io.peerlink.cli.local.OperatorEntry;
import io.peerlink.client.home.FileReplacement;
import io.peerlink.client.identity.Identity;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a community's directory from the templates in this package's resources. */
final class CommunityFiles {
    private static final String CONFIG = "router.conf";
    private static final List<String> TEMPLATES = List.of("operators.conf", "Caddyfile", "peerlink.service", CONFIG);
    /** These hold none of the community's settings. */
    private static final List<String> RENEWABLE = List.of("Caddyfile", "peerlink.service");

    private static final String MAIL_PASSWORD = "mail-password";
    private static final String DATA = "data";
    private static final String BACKUPS = "backups";
    private static final Pattern PLACEHOLDER = Pattern.compile("@([A-Z_]+)@");

    private final Path directory;
    private final URI site;
    private final Path distribution;
    private final Path keys;

    /** @param keys the directory of the operator's key, which the service must not read */
    CommunityFiles(Path directory, URI site, Path distribution, Path keys) {
        if (directory.toString().isEmpty() || directory.toString().chars().anyMatch(Character::isISOControl)) {
            throw new CliException(
                    ExitCode.USAGE, "USAGE", "DIR is empty or has a control character", "use a name such as community");
        }
        this.directory = directory.toAbsolutePath().normalize();
        this.site = site;
        this.keys = keys.toAbsolutePath().normalize();
        this.distribution = distribution.toAbsolutePath().normalize();
    }

    /** Fails if the directory holds a community or a router's data. It may hold other files, such as the export. */
    void requireNew() {
        if (Files.exists(directory) && !Files.isDirectory(directory)) {
            throw new CliException(ExitCode.USAGE, "USAGE", directory + " is not a directory", "choose another name");
        }
        for (String name : Stream.concat(TEMPLATES.stream(), Stream.of(DATA)).toList()) {
            if (Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                throw new CliException(
                        ExitCode.CONFLICT,
                        "EXISTS",
                        directory.resolve(name) + " already exists",
                        "to change a community, edit its router.conf; for a new one, choose another directory");
            }
        }
    }

    /** @param mail null without a relay */
    void write(Identity operator, @Nullable MailOptions mail) throws IOException {
        Map<String, String> values = new HashMap<>(values());
        values.put("MAIL", mail == null ? "host = \"\"" : mail.settings(MAIL_PASSWORD));
        values.put("BY_MAIL", Boolean.toString(mail != null));
        Path password = mail == null ? null : mail.passwordFile();
        if (password != null) {
            // The service can read no other directory of its user.
            byte[] secret = Files.readAllBytes(password);
            Path copy = Files.createDirectories(directory).resolve(MAIL_PASSWORD);
            FileReplacement.replace(copy, out -> out.write(secret), OwnerOnly.fileAttributes(copy));
        }
        values.put("OPERATOR", OperatorEntry.of(operator));
        write(TEMPLATES, values);
    }

    /** Replaces the files for the proxy and the service. */
    void renew() throws IOException {
        if (!Files.isRegularFile(directory.resolve(CONFIG))) {
            throw new CliException(
                    ExitCode.USAGE, "USAGE", directory + " has no " + CONFIG, "name the directory of a community");
        }
        write(RENEWABLE, values());
    }

    private void write(List<String> templates, Map<String, String> values) throws IOException {
        try (FileReplacement files = new FileReplacement()) {
            if (templates.contains(CONFIG)) {
                Files.createDirectories(directory);
                OwnerOnly.directory(directory.resolve(BACKUPS));
            }
            for (String name : templates) {
                Path file = directory.resolve(name);
                byte[] content = fill(name, values).getBytes(UTF_8);
                files.stage(file, out -> out.write(content), OwnerOnly.fileAttributes(file));
            }
            files.commit();
        } catch (AccessDeniedException e) {
            throw new CliException(
                    ExitCode.FAILED,
                    "FAILED",
                    "cannot write to " + directory + ": permission denied",
                    "choose a directory in your home directory");
        }
    }

    private Map<String, String> values() {
        String origin = site.getScheme() + "://" + site.getAuthority();
        return Map.of(
                "SITE", origin,
                "URL", hocon(origin.toLowerCase(Locale.ROOT)),
                "HOST", hocon(site.getHost().toLowerCase(Locale.ROOT)),
                "DIRECTORY", systemd(directory.toString()),
                "DISTRIBUTION", systemd(distribution.toString()),
                "KEYS", systemd("-" + keys),
                "USER", System.getProperty("user.name"),
                "SERVER", systemd(distribution.resolve("bin/peerlink-server").toString()),
                // systemd expands variables in a command's arguments, but not in its program.
                "CONFIG", systemd(directory.resolve(CONFIG).toString().replace("$", "$$")));
    }

    private static String fill(String name, Map<String, String> values) throws IOException {
        try (InputStream template = Objects.requireNonNull(CommunityFiles.class.getResourceAsStream(name), name)) {
            return PLACEHOLDER
                    .matcher(new String(template.readAllBytes(), UTF_8))
                    .replaceAll(found -> Matcher.quoteReplacement(Objects.requireNonNull(values.get(found.group(1)))));
        }
    }

    private static String hocon(String value) {
        return new JsonPrimitive(value).toString();
    }

    private static String systemd(String word) {
        return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%") + '"';
    }
}
