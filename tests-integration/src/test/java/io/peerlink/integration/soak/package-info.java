/** The soak test, which checks that routers stay the same size while everything is created and ended again. */
@NullMarked
package io.peerlink.integration.soak;

import org.jspecify.annotations.NullMarked;
