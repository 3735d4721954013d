package io.peerlink.client;

import io.peerlink.protocol.v1.UpdateGroupRequest;
import java.time.Duration;
import java.util.Optional;

/** The settings that {@link Groups#create} sets or {@link Groups#update} changes. The others keep their defaults or values. Immutable. */
public final class GroupSettings {
    private final UpdateGroupRequest request;

    private GroupSettings(UpdateGroupRequest.Builder request) {
        this.request = request.build();
    }

    /** Returns settings that change nothing. A new group is public, shares no history and lets every member send. */
    public static GroupSettings none() {
        return new GroupSettings(UpdateGroupRequest.newBuilder());
    }

    /** Returns a copy that sets whether only invited peers can join. */
    public GroupSettings withPrivate(boolean isPrivate) {
        return new GroupSettings(request.toBuilder().setPrivate(isPrivate));
    }

    /** Returns a copy that sets whether members can read messages from before they joined. Turning it on shares only later messages. */
    public GroupSettings withSharedHistory(boolean shared) {
        return new GroupSettings(request.toBuilder().setSharedHistory(shared));
    }

    /** Returns a copy that sets whether peers join as readers, and only admins and owners see the members and other peers' states. */
    public GroupSettings withAnnouncements(boolean announcements) {
        return new GroupSettings(request.toBuilder().setAnnouncements(announcements));
    }

    /** Returns a copy that sets the title: up to 100 characters without control characters (BAD_REQUEST). An empty one removes it. */
    public GroupSettings withTitle(String title) {
        return new GroupSettings(request.toBuilder().setTitle(title));
    }

    /** Returns a copy that sets how long delivered messages are kept, including stored ones: from 1 second to the routers' maximum (BAD_RETENTION). */
    public GroupSettings withRetention(Duration time) {
        return new GroupSettings(request.toBuilder().setRetentionMs(Retentions.wire(time)));
    }

    /** Returns a copy that restores the routers' default retention. */
    public GroupSettings withDefaultRetention() {
        return new GroupSettings(request.toBuilder().setRetentionMs(0));
    }

    /** Returns the value of {@link #withPrivate}, if it was set. */
    public Optional<Boolean> isPrivate() {
        return Optional.of(request.getPrivate()).filter(value -> request.hasPrivate());
    }

    /** Returns the value of {@link #withSharedHistory}, if it was set. */
    public Optional<Boolean> sharedHistory() {
        return Optional.of(request.getSharedHistory()).filter(value -> request.hasSharedHistory());
    }

    /** Returns the value of {@link #withAnnouncements}, if it was set. */
    public Optional<Boolean> announcements() {
        return Optional.of(request.getAnnouncements()).filter(value -> request.hasAnnouncements());
    }

    /** Returns the value of {@link #withTitle}, if it was set. */
    public Optional<String> title() {
        return Optional.of(request.getTitle()).filter(value -> request.hasTitle());
    }

    /** Returns the value of {@link #withRetention}, if it was set. It is zero after {@link #withDefaultRetention}. */
    public Optional<Duration> retention() {
        return Optional.of(Duration.ofMillis(request.getRetentionMs())).filter(value -> request.hasRetentionMs());
    }
}
