/** Applies sends, confirmations, rejections and read marks, and appends the resulting receipts. */
@NullMarked
package io.peerlink.statemachine.apply.message;

import org.jspecify.annotations.NullMarked;
