package io.peerlink.client;

import io.peerlink.protocol.v1.UpdateGroupRequest;
import java.time.Duration;
import java.util.Optional;

/** The settings that {@link Groups#create} sets or {@link Groups#update} changes. The others keep their defaults or values. Immutable. */
public final class GroupSettings {
    private final UpdateGroupRequest request;
    private final boolean channel;
    private final boolean pair;

    private GroupSettings(UpdateGroupRequest.Builder request, boolean channel, boolean pair) {
        this.request = request.build();
        this.channel = channel;
        this.pair = pair;
    }

    /** Returns settings that change nothing. A new group is public, shares no history and lets every member send. */
    public static GroupSettings none() {
        return new GroupSettings(UpdateGroupRequest.newBuilder(), false, false);
    }

    /** Returns a copy that sets whether only invited peers can join. */
    public GroupSettings withPrivate(boolean isPrivate) {
        return new GroupSettings(request.toBuilder().setPrivate(isPrivate), channel, pair);
    }

    /** Returns a copy that sets whether members can read messages from before they joined. Turning it on shares only later messages. */
    public GroupSettings withSharedHistory(boolean shared) {
        return new GroupSettings(request.toBuilder().setSharedHistory(shared), channel, pair);
    }

    /** Returns a copy that sets whether peers join as readers, and only admins and owners see the members and other peers' states. */
    public GroupSettings withAnnouncements(boolean announcements) {
        return new GroupSettings(request.toBuilder().setAnnouncements(announcements), channel, pair);
    }

    /** Returns a copy that sets the title: up to 100 characters without control characters (BAD_REQUEST). An empty one removes it. */
    public GroupSettings withTitle(String title) {
        return new GroupSettings(request.toBuilder().setTitle(title), channel, pair);
    }

    /**
     * Returns a copy that sets the topic: up to 250 characters without control characters (BAD_REQUEST). An empty one removes it.
     */
    public GroupSettings withTopic(String topic) {
        return new GroupSettings(request.toBuilder().setTopic(topic), channel, pair);
    }

    /** Returns a copy that sets how long delivered messages are kept, including stored ones: from 1 second to the routers' maximum (BAD_RETENTION). */
    public GroupSettings withRetention(Duration time) {
        return new GroupSettings(request.toBuilder().setRetentionMs(Retentions.wire(time)), channel, pair);
    }

    /** Returns a copy that restores the routers' default retention. */
    public GroupSettings withDefaultRetention() {
        return new GroupSettings(request.toBuilder().setRetentionMs(0), channel, pair);
    }

    /**
     * Returns a copy that creates a channel: a group whose messages have no recipients, and whose history is always shared. Its members use
     * {@link Chat#watchChannel} and the history. A group keeps its kind, so {@link Groups#update} refuses these settings.
     */
    public GroupSettings asChannel() {
        return new GroupSettings(request.toBuilder(), true, pair);
    }

    /** Returns a copy that creates a room for two with {@link BackEnd#putGroup}. It never has more than two different users, and their blocks apply in it. */
    public GroupSettings asPair() {
        return new GroupSettings(request.toBuilder(), channel, true);
    }

    /** Returns true after {@link #asChannel}. */
    public boolean isChannel() {
        return channel;
    }

    /** Returns true after {@link #asPair}. */
    public boolean isPair() {
        return pair;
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

    /** Returns the value of {@link #withTopic}, if it was set. */
    public Optional<String> topic() {
        return Optional.of(request.getTopic()).filter(value -> request.hasTopic());
    }

    /** Returns the value of {@link #withRetention}, if it was set. It is zero after {@link #withDefaultRetention}. */
    public Optional<Duration> retention() {
        return Optional.of(Duration.ofMillis(request.getRetentionMs())).filter(value -> request.hasRetentionMs());
    }
}
