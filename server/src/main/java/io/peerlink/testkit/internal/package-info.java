/** The boundary between the test kit and its router. Applications must not use this package. */
@NullMarked
package io.peerlink.testkit.internal;

import org.jspecify.annotations.NullMarked;
