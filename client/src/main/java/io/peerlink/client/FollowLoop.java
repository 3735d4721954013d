package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.session.GroupMapper;
import io.peerlink.client.session.Queries;
import io.peerlink.client.session.Rpc;
import io.peerlink.protocol.v1.GetGroupRequest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Turns the feed into events, on one thread. It compares each entry with the group's saved position, and reads only what differs. A position is
 * saved after its events, and the feed's cursor after the positions of its page, so a crash only repeats events.
 */
final class FollowLoop {
    /** No group has a "~" in its name. */
    private static final String CURSOR_KEY = "~feed";

    private static final String NONE = "-";
    private static final int PAGE = 1_000;
    private static final Duration WAIT = Duration.ofSeconds(25);
    private static final int OUTDATED_ENTRIES_MAX = 3;
    /** A read gets these if the group or the grant has ended since the feed listed the group. */
    private static final Set<ErrorCode> OUTDATED =
            Set.of(ErrorCode.UNKNOWN_NAME, ErrorCode.UNKNOWN_CONVERSATION, ErrorCode.NOT_A_MEMBER);

    enum Mode {
        FOLLOW,
        CATCH_UP
    }

    /** A page without a successor ends a phase. */
    private enum Phase {
        /** A saved cursor can lie in the initial list of groups. The changes since that list began follow its last page. */
        RESUMING,
        READING,
        CAUGHT_UP
    }

    private final Feed feed;
    private final Queries queries;
    private final FollowStore store;
    private final FollowHandler handler;
    private final Mode mode;
    private final FollowCalls calls;
    private boolean inHandler;

    FollowLoop(Feed feed, Queries queries, FollowStore store, FollowHandler handler, Mode mode) {
        this.feed = feed;
        this.queries = queries;
        this.store = Objects.requireNonNull(store);
        this.handler = Objects.requireNonNull(handler);
        this.mode = mode;
        this.calls = new FollowCalls(mode == Mode.FOLLOW);
    }

    void stop() {
        calls.stop();
    }

    void run() throws Exception {
        try {
            readFeed();
        } catch (FollowCalls.Stopped e) {
            // The positions are saved.
        }
    }

    private void readFeed() throws Exception {
        String cursor =
                store.get(CURSOR_KEY).filter(saved -> !saved.equals(NONE)).orElse("");
        Phase phase = cursor.isEmpty() ? Phase.READING : Phase.RESUMING;
        while (mode == Mode.FOLLOW || phase != Phase.CAUGHT_UP) {
            String after = cursor;
            Optional<Feed.Changes> page = unless(
                    ErrorCode.CLUSTER_CHANGED,
                    () -> feed.read(after, PAGE, mode == Mode.FOLLOW ? WAIT : Duration.ZERO));
            if (page.isEmpty()) {
                checkKnownGroups();
                cursor = "";
                phase = Phase.READING;
                store.put(CURSOR_KEY, NONE);
                continue;
            }
            for (Feed.Entry entry : page.get().groups()) {
                report(entry);
            }
            for (String user : page.get().erasedUsers()) {
                calls.retrying(() -> {
                    handler.onUserErased(user);
                    return user;
                });
            }
            cursor = page.get().cursor();
            if (!cursor.equals(after)) {
                store.put(CURSOR_KEY, cursor);
            }
            if (!page.get().more()) {
                phase = phase == Phase.RESUMING ? Phase.READING : Phase.CAUGHT_UP;
            }
        }
    }

    /** After a restore, the feed does not list the groups that are gone. */
    private void checkKnownGroups() throws Exception {
        // This fails if the restore has ended the client itself.
        calls.read(feed::now);
        for (String group : store.keys()) {
            if (!group.equals(CURSOR_KEY)) {
                report(calls.read(() -> feed.entry(group)));
            }
        }
    }

    private void report(Feed.Entry listed) throws Exception {
        GroupCopy copy = new GroupCopy(listed.group());
        Feed.Entry entry = listed;
        for (int attempt = 1; ; attempt++) {
            try {
                copy.advanceTo(entry);
                return;
            } catch (PeerLinkException e) {
                if (inHandler || !OUTDATED.contains(e.code()) || attempt == OUTDATED_ENTRIES_MAX) {
                    throw e;
                }
            } finally {
                copy.save();
            }
            entry = calls.read(() -> feed.entry(listed.group()));
        }
    }

    private <T> Optional<T> unless(ErrorCode code, Supplier<CompletableFuture<T>> request) throws Exception {
        try {
            return Optional.of(calls.read(request));
        } catch (PeerLinkException e) {
            if (e.code() != code) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private void emit(FollowEvent event) throws Exception {
        inHandler = true;
        calls.retrying(() -> {
            handler.onEvent(event);
            return event;
        });
        inHandler = false;
    }

    /** What the handler knows of one group. */
    private final class GroupCopy {
        private final String group;
        private final Timeline timeline;
        private String saved;
        private long last;
        /** The handler's copies show every change up to it. It is {@link #NONE} while the handler has no copy that can change. */
        private String revision;

        private String settings;

        private GroupCopy(String group) {
            this.group = group;
            this.timeline = new Timeline(group, false, queries, Opener.none());
            this.saved = store.get(group).orElse("0 " + NONE + " " + NONE);
            if (!saved.matches("[0-9]{1,18} [^ ]+ [^ ]+")) {
                throw new IllegalStateException("the store's value for " + group + " is not a follower's position");
            }
            String[] parts = saved.split(" ", -1);
            this.last = Long.parseLong(parts[0]);
            this.revision = parts[1];
            this.settings = parts[2];
        }

        private void save() {
            String position = last + " " + revision + " " + settings;
            if (!position.equals(saved)) {
                store.put(group, position);
                saved = position;
            }
        }

        private void advanceTo(Feed.Entry entry) throws Exception {
            if (!settings.equals(entry.settingsRevision())) {
                // The handler may keep the group before the position is saved, so a restore must find the key.
                settings = "?";
                save();
                emit(entry.deleted() ? new FollowEvent.Deleted(group) : describe());
                settings = entry.settingsRevision();
            }
            boolean hasCopies = last > 0 || !revision.equals(NONE);
            if (hasCopies && (entry.historyDeleted() || !reportChanges(entry))) {
                long after = entry.historyDeleted() ? 0 : Math.min(last, entry.trimmedUpTo());
                emit(new FollowEvent.Reset(group, after));
                last = after;
                revision = NONE;
            }
            if (!entry.historyDeleted()) {
                reportMessages(entry);
            }
        }

        private FollowEvent describe() throws Exception {
            var info = calls.read(() -> queries.call(
                    Rpc.GET_GROUP, GetGroupRequest.newBuilder().setGroup(group).build()));
            List<GroupMember> members =
                    info.getMembers() == 0 ? List.of() : calls.read(() -> Reads.members(queries, group));
            return new FollowEvent.Group(
                    group, GroupMapper.info(info), Duration.ofMillis(info.getRetentionMs()), members);
        }

        /** Returns false if the routers cannot list the changes. */
        private boolean reportChanges(Feed.Entry entry) throws Exception {
            for (boolean more = !revision.equals(NONE) && !revision.equals(entry.revision()); more; ) {
                Optional<TimelinePage> page =
                        unless(ErrorCode.REVISION_EXPIRED, () -> timeline.changes(revision, PAGE));
                if (page.isEmpty()) {
                    return false;
                }
                for (HistoryMessage message : page.get().messages()) {
                    // A later message is read afterwards, in a form that is at least as new.
                    if (message.id().sequence() <= last) {
                        emit(new FollowEvent.Changed(group, message));
                    }
                }
                revision = page.get().revision();
                save();
                more = page.get().more();
            }
            return true;
        }

        private void reportMessages(Feed.Entry entry) throws Exception {
            while (last < entry.last()) {
                if (revision.equals(NONE)) {
                    revision = entry.revision();
                }
                save();
                TimelinePage page = calls.read(() -> timeline.after(last, PAGE));
                for (HistoryMessage message : page.messages()) {
                    skipTo(message.id().sequence() - 1);
                    emit(new FollowEvent.Message(group, message));
                    last = message.id().sequence();
                }
                if (!page.more()) {
                    skipTo(entry.last());
                }
            }
        }

        private void skipTo(long sequence) throws Exception {
            if (sequence > last) {
                emit(new FollowEvent.Gap(group, last + 1, sequence));
                last = sequence;
            }
        }
    }
}
