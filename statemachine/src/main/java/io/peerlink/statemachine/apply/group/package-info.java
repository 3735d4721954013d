/** Applies changes to groups and their members. A queue is also a group, so it is created and deleted here. */
@NullMarked
package io.peerlink.statemachine.apply.group;

import org.jspecify.annotations.NullMarked;
