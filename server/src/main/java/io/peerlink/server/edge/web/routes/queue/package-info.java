/** The routes for work queues, jobs and leases. */
@NullMarked
package io.peerlink.server.edge.web.routes.queue;

import org.jspecify.annotations.NullMarked;
