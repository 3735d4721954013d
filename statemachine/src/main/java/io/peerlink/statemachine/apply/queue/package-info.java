/** Applies queue commands and timers: leases, results, retries and dead letters. */
@NullMarked
package io.peerlink.statemachine.apply.queue;

import org.jspecify.annotations.NullMarked;
