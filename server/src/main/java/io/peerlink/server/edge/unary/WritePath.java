package io.peerlink.server.edge.unary;

import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.submit.CommandBatcher;

/** The components that turn a unary call into a log command: they map it, admit it and submit it. */
public record WritePath(FrameMapper mapper, UnaryAdmission admission, CommandBatcher batcher) {}
