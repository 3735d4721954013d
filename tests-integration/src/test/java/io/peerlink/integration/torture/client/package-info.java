/** The client process of a torture run. Its peers send, receive, join, leave, disconnect and attack, and record every event. */
@NullMarked
package io.peerlink.integration.torture.client;

import org.jspecify.annotations.NullMarked;
