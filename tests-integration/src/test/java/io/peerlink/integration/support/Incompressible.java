package io.peerlink.integration.support;

import java.util.concurrent.ThreadLocalRandom;

/** Bodies for tests that need them to keep their size in the tables. */
public final class Incompressible {
    private Incompressible() {}

    public static byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        ThreadLocalRandom.current().nextBytes(bytes);
        return bytes;
    }
}
