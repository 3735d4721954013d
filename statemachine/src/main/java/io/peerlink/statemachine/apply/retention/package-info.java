/** Expires messages and receipts, trims history and prunes watermarks. Ticks run this work within a row budget. */
@NullMarked
package io.peerlink.statemachine.apply.retention;

import org.jspecify.annotations.NullMarked;
