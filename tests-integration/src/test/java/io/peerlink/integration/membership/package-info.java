/** Tests that add, remove and replace routers. */
@NullMarked
package io.peerlink.integration.membership;

import org.jspecify.annotations.NullMarked;
