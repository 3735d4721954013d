/** Tests of the state machine: scripted tests by subject, and randomized tests against a model. */
@NullMarked
package io.peerlink.statemachine;

import org.jspecify.annotations.NullMarked;
