package io.peerlink.client.session;

import java.security.cert.CertificateException;

/** Aborts the TLS handshake when a certificate does not match its pin. {@link ErrorMapper} converts it for the application. */
final class UntrustedRouterException extends CertificateException {
    private static final long serialVersionUID = 1L;

    private final String hint;

    UntrustedRouterException(String message, String hint) {
        super(message);
        this.hint = hint;
    }

    String hint() {
        return hint;
    }
}
