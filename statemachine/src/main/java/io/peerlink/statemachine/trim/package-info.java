/** Plans the deletion of old rows from a snapshot. It runs on the leader, off the apply thread, and changes nothing itself. */
@NullMarked
package io.peerlink.statemachine.trim;

import org.jspecify.annotations.NullMarked;
