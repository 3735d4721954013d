/** Fixtures: clusters of real processes, test peers and raw protocol clients. */
@NullMarked
package io.peerlink.integration.support;

import org.jspecify.annotations.NullMarked;
