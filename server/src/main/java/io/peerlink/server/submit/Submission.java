package io.peerlink.server.submit;

import io.peerlink.log.v1.Command;

/** A command with the callback for its outcome. */
public record Submission(Command command, OutcomeCallback callback) {}
