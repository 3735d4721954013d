/** The permanent links between routers, and the status that each router reports on them. */
@NullMarked
package io.peerlink.server.link;

import org.jspecify.annotations.NullMarked;
