/** {@code peerlink bench online}: what many connected users notice of a fault, and what they cost the routers. */
@NullMarked
package io.peerlink.cli.bench.online;

import org.jspecify.annotations.NullMarked;
