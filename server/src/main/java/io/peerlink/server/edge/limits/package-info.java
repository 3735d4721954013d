/** Rate, connection and disk space limits for clients. */
@NullMarked
package io.peerlink.server.edge.limits;

import org.jspecify.annotations.NullMarked;
