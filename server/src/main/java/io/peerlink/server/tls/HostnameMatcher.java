package io.peerlink.server.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/**
 * Checks that a certificate is valid for the host name under which clients reach a router.
 *
 * <p>Follows the rules of Java clients and of the routers themselves: a wildcard matches within the first label, and
 * the subject's common name counts only if the certificate has no DNS name.
 */
final class HostnameMatcher {
    /** Kinds of subject alternative names (RFC 5280). */
    private static final Integer DNS_NAME = 2;

    private static final Integer IP_ADDRESS = 7;

    private HostnameMatcher() {}

    /** Returns a problem with advice, or empty if the certificate covers the host. */
    static Optional<String> missing(X509Certificate certificate, String host) {
        Collection<List<?>> names = names(certificate);
        boolean named = names.stream().anyMatch(name -> covers(name.get(0), String.valueOf(name.get(1)), host));
        boolean onlyCommon = names.stream().noneMatch(name -> name.get(0).equals(DNS_NAME));
        return named || (onlyCommon && covers(DNS_NAME, commonName(certificate), host))
                ? Optional.empty()
                : Optional.of("is not valid for " + host
                        + ", this router's configured host; to add it, run peerlink tls issue --replace DIR HOST,"
                        + host);
    }

    private static Collection<List<?>> names(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null ? List.of() : names;
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    private static String commonName(X509Certificate certificate) {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> String.valueOf(part.getValue()))
                            .findFirst()
                            .orElse("");
        } catch (InvalidNameException e) {
            return "";
        }
    }

    private static boolean covers(Object kind, String name, String host) {
        if (host.indexOf(':') >= 0 || host.matches("[0-9.]+")) {
            return kind.equals(IP_ADDRESS) && name.equals(canonicalAddress(host));
        }
        int label = Math.max(0, name.indexOf('.'));
        String pattern = Pattern.quote(name.substring(0, label)).replace("*", "\\E[^.]*\\Q")
                + Pattern.quote(name.substring(label));
        return kind.equals(DNS_NAME)
                && Pattern.compile(pattern, Pattern.CASE_INSENSITIVE)
                        .matcher(host)
                        .matches();
    }

    /** Formats an IP address as Java does for certificates, without compressing zeros. */
    private static String canonicalAddress(String address) {
        try {
            return InetAddress.getByName(address).getHostAddress();
        } catch (UnknownHostException e) {
            return address;
        }
    }
}
