/** A tamper-evident log of operator actions. */
@NullMarked
package io.peerlink.server.audit;

import org.jspecify.annotations.NullMarked;
