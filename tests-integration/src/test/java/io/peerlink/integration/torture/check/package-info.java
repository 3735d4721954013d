/** The checker, which decides from a run's histories alone whether every invariant holds. */
@NullMarked
package io.peerlink.integration.torture.check;

import org.jspecify.annotations.NullMarked;
