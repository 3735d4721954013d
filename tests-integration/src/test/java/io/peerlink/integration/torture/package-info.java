/** The torture harness: real routers and clients under injected faults, and an independent checker. */
@NullMarked
package io.peerlink.integration.torture;

import org.jspecify.annotations.NullMarked;
