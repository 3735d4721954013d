package io.peerlink.server.tls;

import io.peerlink.server.config.FilePermissions;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.ServerConfig.HostPort;
import io.peerlink.server.config.ServerConfig.PemFiles;
import io.peerlink.server.config.ServerConfig.RouterAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Validates the configured certificates, keys and CAs. It reports every problem, whereas startup stops at the first. */
public final class CertificateCheck {
    private final BiConsumer<String, String> problem;

    private CertificateCheck(BiConsumer<String, String> problem) {
        this.problem = problem;
    }

    /**
     * Checks the configured files. Skips those that are not set, which the configuration reader has already reported.
     *
     * @param problem receives the key and the description of each problem
     */
    public static void check(ServerConfig config, BiConsumer<String, String> problem) {
        config.tls().ifPresent(tls -> {
            CertificateCheck check = new CertificateCheck(problem);
            Optional<RouterAddress> self = config.routers().stream()
                    .filter(router -> router.id().equals(config.routerId()))
                    .findFirst();
            check.check("tls.", tls.clients(), self.map(RouterAddress::client));
            check.check("tls.raft.", tls.raft(), self.map(RouterAddress::raft));
        });
    }

    /** Checks one set of files. The host of {@code own} is empty if the configured address is invalid. */
    private void check(String section, PemFiles files, Optional<HostPort> own) {
        List<X509Certificate> chain = certificates(section + "certificate", files.certificate());
        certificates(section + "ca", files.authority());
        Optional<PrivateKey> key = key(section + "key", files.key());
        if (key.isPresent() && !chain.isEmpty()) {
            try {
                Credentials.requirePair(key.get(), chain.get(0));
            } catch (GeneralSecurityException e) {
                report(section + "key", files.key(), "does not match the certificate in " + files.certificate());
            }
        }
        if (!chain.isEmpty()) {
            own.map(HostPort::host)
                    .filter(host -> !host.isEmpty())
                    .flatMap(host -> HostnameMatcher.missing(chain.get(0), host))
                    .ifPresent(fault -> report(section + "certificate", files.certificate(), fault));
        }
    }

    private List<X509Certificate> certificates(String key, Path file) {
        if (!isReadable(key, file)) {
            return List.of();
        }
        try {
            List<X509Certificate> found = List.of(Credentials.certificates(Credentials.text(file), file));
            for (X509Certificate certificate : found) {
                requireValid(key, file, certificate);
            }
            return found;
        } catch (IOException | GeneralSecurityException e) {
            report(key, file, "contains no readable certificate");
            return List.of();
        }
    }

    private void requireValid(String key, Path file, X509Certificate certificate) {
        try {
            certificate.checkValidity();
        } catch (CertificateExpiredException e) {
            report(
                    key,
                    file,
                    "expired at " + certificate.getNotAfter().toInstant() + " (" + certificate.getSubjectX500Principal()
                            + ")");
        } catch (CertificateNotYetValidException e) {
            report(
                    key,
                    file,
                    "is not valid until " + certificate.getNotBefore().toInstant() + " ("
                            + certificate.getSubjectX500Principal() + ")");
        }
    }

    private Optional<PrivateKey> key(String key, Path file) {
        if (!isReadable(key, file)) {
            return Optional.empty();
        }
        try {
            FilePermissions.exposure(file).ifPresent(fault -> report(key, file, fault));
            return Optional.of(Credentials.key(Credentials.text(file), file));
        } catch (IOException | GeneralSecurityException e) {
            report(key, file, PemKeys.NO_KEY);
            return Optional.empty();
        }
    }

    private boolean isReadable(String key, Path file) {
        boolean named = !file.toString().isEmpty();
        boolean readable = named && Files.isReadable(file) && Files.isRegularFile(file);
        if (named && !readable) {
            report(key, file, "cannot be read");
        }
        return readable;
    }

    private void report(String key, Path file, String what) {
        problem.accept(key, "\"" + file + "\" " + what);
    }
}
