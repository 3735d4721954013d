package io.peerlink.client;

/** Determines what a send does when the send window is full. See {@link ClientBuilder#onFull}. */
public enum OverflowPolicy {
    /** The caller blocks until there is room. After the request timeout, the send fails as with {@link #FAIL}. */
    BLOCK,
    /** The future fails immediately with WINDOW_FULL. */
    FAIL
}
