/** The routes for groups, and for the members of groups and queues. */
@NullMarked
package io.peerlink.server.edge.web.routes.group;

import org.jspecify.annotations.NullMarked;
