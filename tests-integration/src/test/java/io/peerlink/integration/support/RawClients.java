package io.peerlink.integration.support;

import io.peerlink.client.identity.Identity;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Opens raw sessions, beside a well-behaved pair that must still exchange messages after each test. Register it after the cluster, with
 * {@code @Order(2)}. Not thread-safe.
 */
public final class RawClients implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {
    private static final AtomicInteger NAMES = new AtomicInteger();

    private final TestCluster cluster;
    private HonestPair honest = HonestPair.none();

    private RawClients(TestCluster cluster) {
        this.cluster = cluster;
    }

    public static RawClients on(TestCluster cluster) {
        return new RawClients(cluster);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        honest = HonestPair.attach(cluster);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        assertHonestPairWorks();
    }

    /** Runs the check that otherwise follows each test. */
    public void assertHonestPairWorks() {
        honest.assertTalk();
    }

    /** Runs the check without opening a new connection. */
    public void assertHonestPairHearsEachOther() {
        honest.assertHearEachOther();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        honest.close();
    }

    /** Opens a stream to the leader, and sends nothing. */
    public RawSession open() {
        return RawSession.open(cluster.leader().clientAddress());
    }

    /** Attaches a new peer. */
    public RawSession attached() {
        RawSession session = open();
        session.attach(newIdentity());
        return session;
    }

    /** Returns an identity with an unregistered name. */
    public static Identity newIdentity() {
        return Identity.generate("odd-" + NAMES.incrementAndGet());
    }
}
