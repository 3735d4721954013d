package io.peerlink.server.edge.session;

import io.peerlink.server.dispatch.Dispatcher;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The components that a long poll depends on.
 *
 * @param sessions counts the poll as a session, and ends it on revocation or when the router stops serving
 * @param dispatcher wakes the poll when its subject changes
 * @param timer runs the poll's timeout
 */
public record PollContext(SessionRegistry sessions, Dispatcher dispatcher, ScheduledExecutorService timer) {}
