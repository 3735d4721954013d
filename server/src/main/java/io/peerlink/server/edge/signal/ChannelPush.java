package io.peerlink.server.edge.signal;

import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.PeerName;
import io.peerlink.protocol.v1.Posted;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.protocol.v1.Updated;
import io.peerlink.server.edge.protocol.BodyLimits;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.SharedFrame;
import io.peerlink.server.edge.query.TimelineQueries;
import io.peerlink.statemachine.ChannelView.Changes;
import io.peerlink.statemachine.ChannelView.Position;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.MessagesView;
import io.peerlink.statemachine.TimelineView.Message;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The frames for one step of a channel. Each form is built once, and its recipients share it. An instance serves one thread. */
final class ChannelPush {
    /** Enough for a preview of 200 characters. */
    private static final int BRIEF_BODY_BYTES = 1_024;
    /** Each name costs a check for each recipient. */
    private static final int NAMES_MAX = 4;

    private static final int LATEST_BYTES = 16 * 1024;

    private enum Form {
        POSTED,
        FULL,
        FULL_WITH_NAMES,
        BRIEF
    }

    /** @param viewer empty for the shared frame */
    private record Variant(Form form, String viewer) {}

    private final String channel;
    private final Position from;
    private final List<MessagesView> messages;
    private final Changes changes;
    private final Set<String> seeOtherMentions;
    private final Map<Variant, Optional<SharedFrame>> frames = new HashMap<>();
    private List<PeerName> names = List.of();
    private Set<String> withoutNames = Set.of();

    ChannelPush(String channel, Position from, List<MessagesView> messages, Changes changes) {
        this.channel = channel;
        this.from = from;
        this.messages = messages;
        this.changes = changes;
        this.seeOtherMentions = messages.stream()
                .filter(message -> !message.labels().dropped().isEmpty())
                .map(MessagesView::sender)
                .collect(Collectors.toSet());
    }

    /** Returns the frame that tells a watcher where the channel is. It names the last senders, whose messages the watcher may now read. */
    static SharedFrame position(
            StateView view, Set<String> isolated, String channel, Position position, String viewer) {
        long last = position.lastSequence();
        List<MessagesView> latest = view.channels()
                .read(channel, Math.max(1, last - NAMES_MAX + 1), last, LATEST_BYTES)
                .messages();
        List<PeerName> names = namesIn(view, latest);
        boolean maySee = withoutNames(view, isolated, names, List.of(viewer)).isEmpty();
        return frame(step(channel, position, position).addAllNames(maySee ? names : List.of()));
    }

    /** Returns the frame for a list that may have missed changes of the channel. */
    static SharedFrame reload(String channel, Position position) {
        return frame(briefStep(channel, position).setReload(true));
    }

    /** Adds display names to the full form, for those of the viewers that could read them all. */
    ChannelPush withNames(StateView view, Set<String> isolated, Collection<String> viewers) {
        names = namesIn(view, messages);
        withoutNames = withoutNames(view, isolated, names, viewers);
        return this;
    }

    private static List<PeerName> namesIn(StateView view, List<MessagesView> messages) {
        return Stream.concat(
                        messages.stream().map(MessagesView::sender),
                        messages.stream().flatMap(message -> message.labels().mentions().stream()))
                .distinct()
                .limit(NAMES_MAX)
                .flatMap(peer -> view.chat().profile(peer).stream())
                .map(profile -> PeerName.newBuilder()
                        .setPeer(profile.peer())
                        .setDisplayName(profile.displayName())
                        .build())
                .toList();
    }

    private static Set<String> withoutNames(
            StateView view, Set<String> isolated, List<PeerName> names, Collection<String> viewers) {
        return view.isolation(isolated)
                .withoutProfiles(names.stream().map(PeerName::getPeer).toList(), viewers);
    }

    /** Returns nothing if the step does not concern the watcher. */
    Optional<SharedFrame> frameFor(Watcher watcher) {
        String peer = watcher.peer();
        boolean isPersonal =
                seeOtherMentions.contains(peer) || changes.personal().containsKey(peer);
        return frames.computeIfAbsent(new Variant(formFor(watcher), isPersonal ? peer : ""), this::build);
    }

    private Form formFor(Watcher watcher) {
        if (!watcher.channels.contains(channel)) {
            return Form.BRIEF;
        }
        if (!watcher.isLister) {
            return Form.POSTED;
        }
        return withoutNames.contains(watcher.peer()) ? Form.FULL : Form.FULL_WITH_NAMES;
    }

    private Optional<SharedFrame> build(Variant variant) {
        List<Messages> added = messages.stream()
                .map(message -> FrameMapper.messages(message.withMentionsFor(variant.viewer())))
                .toList();
        List<Message> revised = changes.personal().getOrDefault(variant.viewer(), changes.shared());
        return switch (variant.form()) {
            case POSTED -> posted(added);
            case BRIEF -> brief(added, revised);
            case FULL, FULL_WITH_NAMES ->
                Optional.of(frame(step(channel, from, changes.position())
                        .addAllMessages(added)
                        .addAllRevised(
                                revised.stream().map(TimelineQueries::message).toList())
                        .setReload(changes.reload())
                        .setOwnReactions(changes.personal().containsKey(variant.viewer()))
                        .addAllNames(variant.form() == Form.FULL ? List.of() : names)));
        };
    }

    private static Optional<SharedFrame> posted(List<Messages> added) {
        return added.isEmpty()
                ? Optional.empty()
                : Optional.of(Watcher.frame(Signal.newBuilder()
                        .setPosted(Posted.newBuilder().addAllMessages(added))
                        .build()));
    }

    private Optional<SharedFrame> brief(List<Messages> added, List<Message> revised) {
        Updated.Builder brief = briefStep(channel, changes.position()).setReload(changes.reload());
        added.forEach(run -> brief.addMessages(shortened(run)));
        revised.stream()
                .map(Message::content)
                .filter(message -> message.retracted() || message.editedAtMs() != 0)
                .forEach(message -> brief.addRevised(shortened(FrameMapper.messages(message))));
        boolean isNews = brief.getMessagesCount() + brief.getRevisedCount() > 0
                || brief.getReload()
                || brief.getTrimmedUpTo() > from.trimmedUpTo();
        return isNews ? Optional.of(frame(brief)) : Optional.empty();
    }

    private static Messages.Builder shortened(Messages run) {
        Messages.Builder shortened = run.toBuilder().clearHeaders();
        BodyLimits.cut(shortened, BRIEF_BODY_BYTES);
        return shortened;
    }

    private static Updated.Builder step(String channel, Position from, Position to) {
        return briefStep(channel, to)
                .setBrief(false)
                .setPreviousRevision(TimelineQueries.text(Optional.of(from.revision())))
                .setRevision(TimelineQueries.text(Optional.of(to.revision())));
    }

    private static Updated.Builder briefStep(String channel, Position to) {
        return Updated.newBuilder()
                .setConversation(channel)
                .setLastSequence(to.lastSequence())
                .setTrimmedUpTo(to.trimmedUpTo())
                .setBrief(true);
    }

    private static SharedFrame frame(Updated.Builder updated) {
        return Watcher.frame(Signal.newBuilder().setUpdated(updated).build());
    }
}
