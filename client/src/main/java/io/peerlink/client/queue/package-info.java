/**
 * <b>Internal:</b> not part of the SDK's API, and may change in any release.
 *
 * <p>The worker of a queue: leases jobs, runs the handler, extends leases and reports results.
 */
@NullMarked
package io.peerlink.client.queue;

import org.jspecify.annotations.NullMarked;
