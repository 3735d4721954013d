/** The routes for cluster administration, inspection and recovery. */
@NullMarked
package io.peerlink.server.edge.web.routes.operator;

import org.jspecify.annotations.NullMarked;
