package io.peerlink.cli.transfer;

/** A value with the number of the line from which it comes. */
record Numbered<T>(long line, T value) {}
