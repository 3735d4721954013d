package io.peerlink.cli.local;

import java.io.IOException;

/** Starts a local router. The default runs the start command as a child process; tests run most routers in their own JVM. */
@FunctionalInterface
public interface RouterLauncher {
    RouterLauncher CHILD_PROCESS = (router, command) -> command.start();

    Process start(LocalRouter router, ProcessBuilder command) throws IOException;
}
