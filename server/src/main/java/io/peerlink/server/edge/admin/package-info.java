/** Operator authentication, auditing and administrative operations. */
@NullMarked
package io.peerlink.server.edge.admin;

import org.jspecify.annotations.NullMarked;
