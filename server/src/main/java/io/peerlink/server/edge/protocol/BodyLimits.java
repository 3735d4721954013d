package io.peerlink.server.edge.protocol;

import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.statemachine.BodyLimit;
import java.util.Collections;

/** Translates a request's {@code max_body}, and applies it to signals. Stateless. */
public final class BodyLimits {
    private BodyLimits() {}

    /** @param maxBody an unsigned number */
    public static BodyLimit of(boolean present, int maxBody) {
        return present ? new BodyLimit(Integer.toUnsignedLong(maxBody)) : BodyLimit.NONE;
    }

    /** Returns the signal without the bodies that the limit omits. */
    static Signal apply(BodyLimit limit, Signal signal) {
        Signal.Builder limited = signal.toBuilder();
        if (signal.hasSent()) {
            omit(limit, limited.getSentBuilder());
        } else if (signal.hasPosted()) {
            limited.getPostedBuilder().getMessagesBuilderList().forEach(run -> omit(limit, run));
        } else if (signal.hasUpdated()) {
            limited.getUpdatedBuilder().getMessagesBuilderList().forEach(run -> omit(limit, run));
            limited.getUpdatedBuilder().getRevisedBuilderList().forEach(run -> omit(limit, run));
        }
        return limited.build();
    }

    /** Cuts each body that has more bytes. */
    public static void cut(Messages.Builder run, int bytesMax) {
        for (int i = 0; i < run.getBodiesCount(); i++) {
            if (run.getBodies(i).size() > bytesMax) {
                keep(run, i, bytesMax);
            }
        }
    }

    private static void omit(BodyLimit limit, Messages.Builder run) {
        for (int i = 0; i < run.getBodiesCount(); i++) {
            if (limit.omits(run.getContentType(), wholeSize(run, i))) {
                keep(run, i, 0);
            }
        }
    }

    private static int wholeSize(Messages.Builder run, int index) {
        return Math.max(run.getBodies(index).size(), run.getOmittedBytesCount() == 0 ? 0 : run.getOmittedBytes(index));
    }

    private static void keep(Messages.Builder run, int index, int bytes) {
        if (run.getOmittedBytesCount() == 0) {
            run.addAllOmittedBytes(Collections.nCopies(run.getBodiesCount(), 0));
        }
        run.setOmittedBytes(index, wholeSize(run, index));
        run.setBodies(index, run.getBodies(index).substring(0, bytes));
    }
}
