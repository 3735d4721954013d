/** The checks of {@code peerlink-server doctor}, which verify that a router can start and perform well on this machine. */
@NullMarked
package io.peerlink.server.doctor;

import org.jspecify.annotations.NullMarked;
