/** The cluster format gate, which lets routers of two versions run in one cluster during a rolling upgrade. */
@NullMarked
package io.peerlink.server.format;

import org.jspecify.annotations.NullMarked;
