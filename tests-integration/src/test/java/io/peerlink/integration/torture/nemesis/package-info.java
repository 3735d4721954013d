/** The faults of a torture run. A seed selects them, and each one's effect is verified. */
@NullMarked
package io.peerlink.integration.torture.nemesis;

import org.jspecify.annotations.NullMarked;
