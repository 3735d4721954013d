package io.peerlink.cli.tls;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.files.OwnerOnly;
import io.peerlink.client.home.FileReplacement;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The directory with a cluster's two CAs: one for client connections and one for Raft. Each host has a subdirectory with the files that its
 * router needs. Only the owner can access the directory.
 */
public final class ClusterCertificates {
    private static final String AUTHORITY = "ca.pem";
    private static final String AUTHORITY_KEY = "ca.key";
    private static final String RAFT_AUTHORITY = "raft-ca.pem";
    private static final String RAFT_AUTHORITY_KEY = "raft-ca.key";
    private static final String CERTIFICATE = "router.pem";
    private static final String KEY = "router.key";
    private static final String RAFT_CERTIFICATE = "raft.pem";
    private static final String RAFT_KEY = "raft.key";
    /** A DNS name or an IPv4 address. Every match is also a safe directory name. */
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?");

    private static final Pattern IPV6_LETTERS = Pattern.compile("[0-9a-fA-F:.]+");

    private final Path directory;
    private final Authority clients;
    private final Authority raft;

    private ClusterCertificates(Path directory, Authority clients, Authority raft) {
        this.directory = directory;
        this.clients = clients;
        this.raft = raft;
    }

    /**
     * Creates the CAs of a new cluster.
     *
     * @throws CliException CONFLICT if the directory already has CAs, or USAGE if it is a file
     */
    public static ClusterCertificates create(Path directory) throws IOException, GeneralSecurityException {
        if (Files.exists(directory) && !Files.isDirectory(directory)) {
            throw new CliException(
                    ExitCode.USAGE, "USAGE", directory + " is a file", "specify a directory; it is created if missing");
        }
        for (String name : List.of(AUTHORITY, AUTHORITY_KEY, RAFT_AUTHORITY, RAFT_AUTHORITY_KEY)) {
            if (Files.exists(directory.resolve(name))) {
                throw new CliException(
                        ExitCode.CONFLICT,
                        "EXISTS",
                        directory.resolve(name) + " already exists",
                        "to add hosts, run: peerlink tls issue " + directory + " HOST");
            }
        }
        OwnerOnly.directory(directory);
        ClusterCertificates created =
                new ClusterCertificates(directory, Authority.create("client"), Authority.create("raft"));
        try (FileReplacement files = new FileReplacement()) {
            stage(files, created.raft.own(), directory.resolve(RAFT_AUTHORITY), directory.resolve(RAFT_AUTHORITY_KEY));
            stage(files, created.clients.own(), directory.resolve(AUTHORITY), directory.resolve(AUTHORITY_KEY));
            files.commit();
        }
        return created;
    }

    /**
     * Loads a cluster's CAs.
     *
     * @throws CliException NOT_FOUND if there are none
     */
    public static ClusterCertificates open(Path directory) throws IOException, GeneralSecurityException {
        if (!Files.exists(directory.resolve(AUTHORITY_KEY)) || !Files.exists(directory.resolve(RAFT_AUTHORITY_KEY))) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "NOT_FOUND",
                    "no certificate authorities in " + directory,
                    "create them with: peerlink tls init " + directory + " HOST...");
        }
        return new ClusterCertificates(
                directory,
                Authority.read(directory.resolve(AUTHORITY), directory.resolve(AUTHORITY_KEY)),
                Authority.read(directory.resolve(RAFT_AUTHORITY), directory.resolve(RAFT_AUTHORITY_KEY)));
    }

    /** Returns the CA certificate that clients must trust. */
    public Path authority() {
        return directory.resolve(AUTHORITY);
    }

    /**
     * Splits and validates a host's names. Call it before writing any file.
     *
     * @param names comma-separated names and addresses; the first one names the directory
     * @throws CliException USAGE if a name is invalid
     */
    public static List<String> hostNames(String names) {
        List<String> hosts = List.of(names.split(",", -1));
        for (String host : hosts) {
            boolean name = HOST.matcher(host).matches() && !host.contains("..");
            if (!name && !isIpv6(host)) {
                throw new CliException(
                        ExitCode.USAGE,
                        "USAGE",
                        "'" + host + "' is not a valid host name or IP address",
                        "use the host from the routers list, such as m1.example.org or m1.example.org,10.0.0.1");
            }
        }
        return hosts;
    }

    private static boolean isIpv6(String host) {
        try {
            // The brackets prevent a DNS lookup.
            return IPV6_LETTERS.matcher(host).matches()
                    && InetAddress.getByName("[" + host + "]").getAddress().length > 0;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /**
     * Writes the certificates and keys for a host's router.
     *
     * @param hosts the result of {@link #hostNames}
     * @param replace true to replace existing certificates; a failed write replaces none, and the old host names are kept
     * @return the host's directory
     * @throws CliException CONFLICT if certificates exist and {@code replace} is false
     */
    public Path issue(List<String> hosts, Duration validity, boolean replace)
            throws IOException, GeneralSecurityException {
        Path host = directory.resolve(hosts.get(0));
        boolean isNew = !Files.exists(host);
        if (!replace && !isNew) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "EXISTS",
                    host + " already exists",
                    "to renew, run: peerlink tls issue --replace " + directory + " " + String.join(",", hosts));
        }
        if (isNew) {
            OwnerOnly.directory(host);
        } else if (!Files.isWritable(host)) {
            throw new CliException(
                    ExitCode.FAILED,
                    "NOT_WRITABLE",
                    host + " belongs to another user",
                    "run this as root; the files keep their owner");
        }
        List<String> names = new ArrayList<>(hosts);
        if (Files.exists(host.resolve(CERTIFICATE))) {
            names.addAll(Authority.hosts(host.resolve(CERTIFICATE)));
        }
        try (FileReplacement files = new FileReplacement()) {
            stage(files, clients.own().certificate(), host.resolve(AUTHORITY));
            stage(files, raft.own().certificate(), host.resolve(RAFT_AUTHORITY));
            stage(files, clients.issue(names, validity), host.resolve(CERTIFICATE), host.resolve(KEY));
            stage(files, raft.issue(names, validity), host.resolve(RAFT_CERTIFICATE), host.resolve(RAFT_KEY));
            files.commit();
        } catch (IOException e) {
            // An empty directory would make the next attempt a conflict.
            if (isNew && !Files.exists(host.resolve(AUTHORITY))) {
                Files.delete(host);
            }
            throw e;
        }
        return host;
    }

    private static void stage(FileReplacement files, Authority.Issued issued, Path certificate, Path key)
            throws IOException, GeneralSecurityException {
        PemFile.stage(files, key, PemFile.KEY, issued.key().getEncoded());
        stage(files, issued.certificate(), certificate);
    }

    private static void stage(FileReplacement files, X509Certificate certificate, Path file)
            throws IOException, GeneralSecurityException {
        PemFile.stage(files, file, PemFile.CERTIFICATE, certificate.getEncoded());
    }

    /** Returns the configuration lines, under {@code peerlink}, that refer to a host's files. */
    public static String configuration(Path host) {
        return String.format(
                Locale.ROOT,
                "tls {%n  certificate = \"%s\"%n  key = \"%s\"%n  ca = \"%s\"%n"
                        + "  raft { certificate = \"%s\", key = \"%s\", ca = \"%s\" }%n}%n",
                host.resolve(CERTIFICATE),
                host.resolve(KEY),
                host.resolve(AUTHORITY),
                host.resolve(RAFT_CERTIFICATE),
                host.resolve(RAFT_KEY),
                host.resolve(RAFT_AUTHORITY));
    }
}
