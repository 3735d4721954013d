/** The JSON rendering, deadlines, credential checks and event writer that routes of several subjects use. */
@NullMarked
package io.peerlink.server.edge.web.routes.common;

import org.jspecify.annotations.NullMarked;
