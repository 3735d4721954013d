/** Loads HOCON configuration into validated records, and reports every problem with its origin. */
@NullMarked
package io.peerlink.server.config;

import org.jspecify.annotations.NullMarked;
