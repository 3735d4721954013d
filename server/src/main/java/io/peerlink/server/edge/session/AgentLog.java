package io.peerlink.server.edge.session;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs which programs attach. The first session of each agent is logged at INFO, for at most {@value #AGENTS_MAX}
 * agents, so that clients cannot fill the disk. Every other session is logged at DEBUG. Thread-safe.
 */
final class AgentLog {
    private static final Logger LOGGER = LoggerFactory.getLogger(AgentLog.class);
    private static final int AGENTS_MAX = 256;
    private static final int LENGTH_MAX = 100;
    private static final Pattern UNSAFE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}\"]");

    private final Set<String> seen = new HashSet<>();

    /** Shortens a client's text and replaces the characters that could forge a log line. */
    static String sanitize(String agent) {
        return UNSAFE.matcher(agent.substring(0, Math.min(agent.length(), LENGTH_MAX)))
                .replaceAll("?");
    }

    /** @param agent the result of {@link #sanitize} */
    void attached(String peer, long incarnation, String agent) {
        if (isNew(agent)) {
            LOGGER.info("{} attached with the new agent \"{}\", incarnation {}", peer, agent, incarnation);
        } else {
            LOGGER.debug("{} attached with the agent \"{}\", incarnation {}", peer, agent, incarnation);
        }
    }

    private synchronized boolean isNew(String agent) {
        return !agent.isEmpty() && seen.size() < AGENTS_MAX && seen.add(agent);
    }
}
