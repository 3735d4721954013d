/** The load of the soak test. */
@NullMarked
package io.peerlink.integration.soak.load;

import org.jspecify.annotations.NullMarked;
