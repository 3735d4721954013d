/** A router for an application's own tests: see {@link io.peerlink.testkit.TestRouter}. */
@NullMarked
package io.peerlink.testkit;

import org.jspecify.annotations.NullMarked;
