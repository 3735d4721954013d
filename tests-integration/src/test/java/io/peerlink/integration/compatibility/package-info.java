/** Checks that the Java API, the protocol schemas and stored data stay compatible with the last release. */
@NullMarked
package io.peerlink.integration.compatibility;

import org.jspecify.annotations.NullMarked;
