package io.peerlink.cli.local;

import io.peerlink.client.identity.Identity;
import java.util.Base64;

/** Formats an operator's entry for a router configuration. */
public final class OperatorEntry {
    private OperatorEntry() {}

    /** Returns a HOCON line that belongs under {@code peerlink.access}. */
    public static String of(Identity operator) {
        return of(operator, false);
    }

    /** Like {@link #of(Identity)}, optionally with the read-only role. */
    public static String of(Identity operator, boolean readOnly) {
        return "operators += { name = \"" + operator.name() + "\", key = \""
                + Base64.getEncoder().encodeToString(operator.publicKey())
                + (readOnly ? "\", role = \"read-only\" }" : "\" }");
    }
}
