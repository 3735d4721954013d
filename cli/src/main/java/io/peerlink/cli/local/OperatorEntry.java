package io.peerlink.cli.local;

import io.peerlink.client.identity.Identity;
import java.util.Base64;

/** Formats an operator's entry for a router configuration. */
public final class OperatorEntry {
    private OperatorEntry() {}

    /** Returns a HOCON line that belongs under {@code peerlink.access}. */
    public static String of(Identity operator) {
        return "operators += { name = \"" + operator.name() + "\", key = \""
                + Base64.getEncoder().encodeToString(operator.publicKey()) + "\" }";
    }
}
