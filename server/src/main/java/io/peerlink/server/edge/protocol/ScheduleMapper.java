package io.peerlink.server.edge.protocol;

import io.peerlink.log.v1.CancelSchedule;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Schedule;
import io.peerlink.protocol.v1.ListScheduledResponse;
import io.peerlink.protocol.v1.ScheduleState;
import io.peerlink.protocol.v1.ScheduledMessage;
import io.peerlink.protocol.v1.Send;
import io.peerlink.server.agreement.ClusterTime;
import io.peerlink.server.config.ServerConfig.Limits;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.statemachine.Labels;
import io.peerlink.statemachine.ScheduleView;
import io.peerlink.statemachine.StateView.MessagesView;
import java.time.Duration;
import java.util.List;

/** Validates schedules, and translates them between the public protocol and the log. */
public final class ScheduleMapper {
    private static final long AHEAD_MS_MAX = Duration.ofDays(365).toMillis();

    private ScheduleMapper() {}

    static boolean isValid(Send send, long nowMs) {
        var schedule = send.getSchedule();
        return FrameMapper.unsigned(schedule.getDelayMs()) <= AHEAD_MS_MAX
                && schedule.getAtMs() <= nowMs + AHEAD_MS_MAX;
    }

    static Schedule.Builder command(Send send, Limits limits, ClusterTime clock) {
        return Schedule.newBuilder()
                .setDelayMs(send.getSchedule().getDelayMs())
                .setAtMs(clock.fromReal(send.getSchedule().getAtMs()))
                .setCountMax(limits.schedulesPerPeer())
                .setBytesMax(limits.scheduleBytesPerPeer());
    }

    public static ListScheduledResponse.Builder list(List<ScheduleView.Schedule> schedules, boolean withContent) {
        return ListScheduledResponse.newBuilder()
                .addAllScheduled(schedules.stream()
                        .map(schedule -> scheduled(schedule, withContent))
                        .toList());
    }

    /** @param withContent whether the caller may read bodies and headers */
    public static ScheduledMessage scheduled(ScheduleView.Schedule schedule, boolean withContent) {
        ScheduledMessage.Builder scheduled = ScheduledMessage.newBuilder()
                .setSender(schedule.sender())
                .setSchedule(schedule.id())
                .setConversation(schedule.conversation())
                .setState(state(schedule.state()))
                .setCreatedAtMs(schedule.createdAtMs())
                .setDueAtMs(schedule.dueAtMs())
                .setSequence(schedule.sequence());
        schedule.failure().ifPresent(rejection -> scheduled.setError(ErrorMapper.error(rejection)));
        schedule.message().ifPresent(send -> scheduled.setOrderKey(MetadataMapper.orderKey(send.getMetadata())));
        schedule.message()
                .filter(_ -> withContent)
                .ifPresent(send -> scheduled.setMessage(FrameMapper.messages(new MessagesView(
                                schedule.conversation(),
                                0,
                                schedule.sender(),
                                0,
                                schedule.dueAtMs() + send.getTtlMs(),
                                send.getContentType(),
                                send.getBodiesList(),
                                send.getMetadata())
                        .withLabels(new Labels(send.getThread(), send.getMentionsList())))));
        return scheduled.build();
    }

    private static ScheduleState state(ScheduleView.State state) {
        return switch (state) {
            case SCHEDULED -> ScheduleState.SCHEDULE_PENDING;
            case SENT -> ScheduleState.SCHEDULE_SENT;
            case FAILED -> ScheduleState.SCHEDULE_FAILED;
            case CANCELLED -> ScheduleState.SCHEDULE_CANCELLED;
        };
    }

    /** @param conversation empty for any */
    public static Command cancel(Principal caller, long schedule, String conversation) {
        return Command.newBuilder()
                .setCancelSchedule(CancelSchedule.newBuilder()
                        .setCaller(FrameMapper.caller(caller))
                        .setSchedule(schedule)
                        .setConversation(conversation))
                .build();
    }
}
