/** Tests of invalid input and of limits on the client port. */
@NullMarked
package io.peerlink.integration.protocol;

import org.jspecify.annotations.NullMarked;
