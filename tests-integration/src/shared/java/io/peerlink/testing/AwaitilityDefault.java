package io.peerlink.testing;

import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Makes {@link Timeouts#PATIENCE} the limit of every {@code await()}. JUnit loads it as a service. */
public final class AwaitilityDefault implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultTimeout(Timeouts.PATIENCE);
    }
}
