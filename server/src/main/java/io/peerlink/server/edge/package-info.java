/**
 * The client edge: a transport-neutral core, and one adapter package per client protocol. This package holds the
 * observer interface through which both report events.
 */
@NullMarked
package io.peerlink.server.edge;

import org.jspecify.annotations.NullMarked;
