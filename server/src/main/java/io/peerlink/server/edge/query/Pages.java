package io.peerlink.server.edge.query;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ListScheduledResponse;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.ScheduleMapper;
import io.peerlink.statemachine.ScheduleView;

/** The limits that all paged queries and long polls share. */
public final class Pages {
    private static final int SIZE_MAX = 1_000;
    private static final int SIZE_DEFAULT = 100;
    private static final long WAIT_MS_MAX = 60_000;

    private Pages() {}

    public static int size(int requested) {
        return requested == 0 ? SIZE_DEFAULT : (int) Math.min(Integer.toUnsignedLong(requested), SIZE_MAX);
    }

    /** Throws {@link RouterException} if the wait is too long. */
    public static long waitMs(int requested) {
        if (Integer.toUnsignedLong(requested) > WAIT_MS_MAX) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST, "the wait must be at most 60 s", "repeat the request to wait longer");
        }
        return requested;
    }

    public static ListScheduledResponse of(ScheduleView.SchedulePage page, boolean withContent) {
        return ScheduleMapper.list(page.schedules(), withContent)
                .setCursor(PageCursors.encode(page.next()))
                .build();
    }
}
