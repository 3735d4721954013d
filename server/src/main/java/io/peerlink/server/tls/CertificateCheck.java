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

/** What is wrong with the certificates, keys and authorities that a configuration names: all of it, where a start stops at the first. */
public final class CertificateCheck {
    private final BiConsumer<String, String> problem;

    private CertificateCheck(BiConsumer<String, String> problem) {
        this.problem = problem;
    }

    /**
     * Reads the files. Those that the configuration does not name are left out: whoever read it has told of them.
     *
     * @param problem takes the key of each and what is wrong
     */
    public static void look(ServerConfig config, BiConsumer<String, String> problem) {
        config.tls().ifPresent(tls -> {
            CertificateCheck check = new CertificateCheck(problem);
            Optional<RouterAddress> self = config.routers().stream()
                    .filter(router -> router.id().equals(config.routerId()))
                    .findFirst();
            check.look("tls.", tls.clients(), self.map(RouterAddress::client));
            check.look("tls.raft.", tls.raft(), self.map(RouterAddress::raft));
        });
    }

    /** An address that could not be read has an empty host. */
    private void look(String section, PemFiles files, Optional<HostPort> own) {
        List<X509Certificate> chain = certificates(section + "certificate", files.certificate());
        certificates(section + "ca", files.authority());
        Optional<PrivateKey> key = key(section + "key", files.key());
        if (key.isPresent() && !chain.isEmpty()) {
            try {
                Credentials.requirePair(key.get(), chain.get(0));
            } catch (GeneralSecurityException e) {
                tell(section + "key", files.key(), "does not match the certificate in " + files.certificate());
            }
        }
        if (!chain.isEmpty()) {
            own.map(HostPort::host)
                    .filter(host -> !host.isEmpty())
                    .flatMap(host -> HostnameMatcher.missing(chain.get(0), host))
                    .ifPresent(fault -> tell(section + "certificate", files.certificate(), fault));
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
            tell(key, file, "contains no readable certificate");
            return List.of();
        }
    }

    private void requireValid(String key, Path file, X509Certificate certificate) {
        try {
            certificate.checkValidity();
        } catch (CertificateExpiredException e) {
            tell(
                    key,
                    file,
                    "expired at " + certificate.getNotAfter().toInstant() + " (" + certificate.getSubjectX500Principal()
                            + ")");
        } catch (CertificateNotYetValidException e) {
            tell(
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
            FilePermissions.exposure(file).ifPresent(fault -> tell(key, file, fault));
            return Optional.of(Credentials.key(Credentials.text(file), file));
        } catch (IOException | GeneralSecurityException e) {
            tell(key, file, "contains no PKCS#8 RSA or EC key");
            return Optional.empty();
        }
    }

    private boolean isReadable(String key, Path file) {
        boolean named = !file.toString().isEmpty();
        boolean readable = named && Files.isReadable(file) && Files.isRegularFile(file);
        if (named && !readable) {
            tell(key, file, "cannot be read");
        }
        return readable;
    }

    private void tell(String key, Path file, String what) {
        problem.accept(key, "\"" + file + "\" " + what);
    }
}
