package io.peerlink.statemachine.apply.message;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.ReplyRecord;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Labels;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.queue.JobLifecycle;
import io.peerlink.statemachine.apply.queue.QueueApplier;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.InboxShares;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.OpenConversation;
import io.peerlink.statemachine.state.OpenInbox;
import io.peerlink.statemachine.state.OpenInbox.Accounting;
import io.peerlink.statemachine.state.OpenQueue;
import io.peerlink.statemachine.state.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Appends messages to their conversation, and adds a pointer to them to every recipient's inbox. A channel has no recipients. */
public final class SendMessageApplier {
    /**
     * The maximum number of inbox pointers that one entry may create for group messages. Pointers stay in memory until the entry is
     * committed, and sends that alternate between two large groups cannot share them. Without this limit, such a burst would exhaust the
     * heap of every router, and again on each replay.
     */
    private static final int POINTERS_MAX = 500_000;

    private static final Members NO_MEMBERS = new Members(List.of(), List.of());

    private final EntryState state;
    private final Labeler labeler;
    // Routes by sender and then by recipient name. Each is resolved once per entry.
    private final Map<String, Map<String, Route>> routes = new TreeMap<>();
    // Members by group, shared by all senders.
    private final Map<String, Members> members = new TreeMap<>();
    private @Nullable Route lastRoute;
    private long groupChanges;
    private long blockChanges;
    private int pointers;

    public SendMessageApplier(EntryState state) {
        this.state = state;
        this.labeler = new Labeler(state);
    }

    /** The destination of one sender's messages to one name: a queue, or a list of inboxes. A group send skips the sender's inbox. */
    private record Route(
            String sender,
            String to,
            OpenConversation conversation,
            List<OpenInbox> inboxes,
            @Nullable OpenQueue queue,
            boolean withoutReceipts,
            boolean channel,
            Kind kind) {
        enum Kind {
            DIRECT,
            /** A group or a queue. */
            GROUP,
            MANAGED_BY_MEMBER,
            MANAGED_FROM_OUTSIDE
        }

        boolean isDirect() {
            return kind == Kind.DIRECT;
        }

        int recipients() {
            return channel ? 0 : inboxes.size() - (kind == Kind.DIRECT || kind == Kind.MANAGED_FROM_OUTSIDE ? 0 : 1);
        }
    }

    /** A group's members and their inboxes. Valid while the group returns the same list instance. */
    private record Members(List<String> names, List<OpenInbox> inboxes) {}

    /** Sends {@code bodies}, which are some or all of the request's bodies, and returns the result of the first. */
    public RequestResult apply(String sender, SendMessage requested, List<ByteString> bodies) {
        SendMessage request = requested;
        if (isMisdirectedJob(sender, request)) {
            return new RequestResult.Refused(Rejection.ORDER_WITHOUT_QUEUE);
        }
        Route route = knownRoute(sender, request.getTo());
        if (route == null) {
            NameKind kind = state.nameKind(request.getTo());
            Rejection refusal = refusal(sender, request, kind);
            if (refusal == null && kind == NameKind.GROUP) {
                // Check the limit before resolving the members' inboxes, which is expensive for a large group.
                refusal = fanOutRefusal();
            }
            if (refusal != null) {
                return new RequestResult.Refused(refusal);
            }
            route = newRoute(sender, request.getTo(), kind);
            routes.computeIfAbsent(sender, _ -> new TreeMap<>()).put(request.getTo(), route);
        }
        lastRoute = route;
        if (route.channel() && request.getNeedsRecipients()) {
            return new RequestResult.Refused(Rejection.NO_RECIPIENTS);
        }
        Rejection uneditable = streamRefusal(route, request);
        if (uneditable != null) {
            return new RequestResult.Refused(uneditable);
        }
        Labeler.Resolved labels = labeler.resolve(sender, route.conversation().conversation(), request);
        Rejection mislabeled = labels.refusal();
        if (mislabeled != null) {
            return new RequestResult.Refused(mislabeled);
        }
        if (route.withoutReceipts()) {
            request = requested.toBuilder().setNoReceipts(true).build();
        }
        boolean direct = route.isDirect();
        if (route.queue() != null) {
            return enqueue(route, route.queue(), request, bodies);
        }
        if (request.getReplyToSequence() > 0
                && state.entry().supports(Formats.APPLICATIONS)
                && new QueueApplier(state).isStaleReply(sender, request)) {
            return new RequestResult.Refused(Rejection.LEASE_LOST);
        }
        InboxAdmission admission =
                direct ? new InboxAdmission(state, route.inboxes().get(0), sender, request) : null;
        Rejection full = admission == null ? fanOutRefusal() : admission.refusal();
        if (full != null) {
            return new RequestResult.Refused(full);
        }
        Accounting accounting =
                admission == null ? Accounting.GROUP : admission.isCharged() ? Accounting.CHARGED : Accounting.DIRECT;
        OpenConversation conversation = route.conversation();
        long sequence = conversation.append(sender, request, bodies, labels.labels());
        labeler.index(sender, conversation.conversation(), sequence, labels);
        long bytes = bytes(bodies) + request.getMetadata().size();
        for (OpenInbox recipient : route.inboxes()) {
            boolean isAddressed = direct || !recipient.peer().equals(sender);
            if (isAddressed
                    && !recipient.appendMessages(
                            conversation.conversation(),
                            sender,
                            sequence,
                            bodies.size(),
                            bytes,
                            request.getNoReceipts(),
                            accounting)) {
                pointers++;
            }
        }
        if (accounting == Accounting.CHARGED) {
            InboxShares.add(state.transaction(), route.to(), sender, bodies.size(), bytes);
        }
        if (direct) {
            indexReply(route, request, sequence, bodies.size());
        } else if (route.kind() != Route.Kind.GROUP) {
            if (!route.channel()) {
                state.groups().managed().gotMessage(conversation, route.inboxes());
            }
            state.feed().messagesChanged(route.to());
        }
        if (route.kind() == Route.Kind.MANAGED_FROM_OUTSIDE) {
            FormerMembers.addSender(
                    state.transaction(), route.to(), sender, new Interval(sequence, conversation.lastSequence()));
        }
        return new RequestResult.Sent(
                conversation.conversation(),
                sequence,
                state.clockMs(),
                route.recipients(),
                false,
                Labels.of(labels.labels()).forSender());
    }

    /** Refuses the first chunk of a stream if no edit could follow, because a recipient would act on that part. */
    private @Nullable Rejection streamRefusal(Route route, SendMessage request) {
        if (!request.hasStreamWindowMs() || !state.entry().reached(Formats.VERSION_0_7)) {
            return null;
        }
        if (route.queue() != null) {
            return Rejection.STREAM_TO_QUEUE;
        }
        if (request.getStreamWindowMs() == 0) {
            return Rejection.STREAM_WITHOUT_EDITS;
        }
        return state.userRules().mayEdit(route.sender(), state.clockMs()) ? null : Rejection.EDIT_WINDOW_CLOSED;
    }

    /** Returns true if this entry has room for any send, whatever its recipients and labels. */
    boolean hasRoom() {
        return fanOutRefusal() == null && !labeler.isExhausted();
    }

    /** Returns why the thread or the mentions prevent a send now, or null. */
    @Nullable Rejection labelRefusal(String sender, String conversation, SendMessage request) {
        return labeler.resolve(sender, conversation, request).refusal();
    }

    private @Nullable Rejection fanOutRefusal() {
        return pointers >= POINTERS_MAX ? Rejection.FANOUT_LIMITED : null;
    }

    /** Adds jobs to a queue. The limits are checked once per request, so one request can exceed them. */
    private RequestResult enqueue(Route route, OpenQueue queue, SendMessage request, List<ByteString> bodies) {
        if (InboxAdmission.reaches(queue.size(), request.getInboxMax())) {
            return new RequestResult.Refused(Rejection.QUEUE_FULL);
        }
        if (InboxAdmission.reaches(queue.record().getBytes(), request.getInboxBytesMax())) {
            return new RequestResult.Refused(Rejection.QUEUE_BYTES_FULL);
        }
        route.conversation().holdsJobs();
        long first = route.conversation().append(route.sender(), request, bodies, null);
        // A lease returns the metadata once for each range of jobs, so it counts for each job.
        long bytes =
                bytes(bodies) + (long) bodies.size() * request.getMetadata().size();
        new JobLifecycle(state, queue).add(first, bodies.size(), bytes, route.sender(), request);
        return new RequestResult.Sent(queue.name(), first, state.clockMs(), 1);
    }

    /** Indexes the first of the messages, which the recipient's inbox has just received, if they answer another one. */
    private void indexReply(Route route, SendMessage request, long sequence, int count) {
        String conversation = request.getReplyToConversation();
        if (request.getReplyToSequence() > 0
                && conversation.indexOf(0) < 0
                && state.entry().reached(Formats.QUEUES_AND_CHAT)) {
            state.replies()
                    .add(
                            new Replies.Request(route.to(), conversation, request.getReplyToSequence()),
                            route.sender(),
                            ReplyRecord.newBuilder()
                                    .setSequence(sequence)
                                    .setFromWorker(state.entry().reached(Formats.VERSION_0_5)
                                            && new QueueApplier(state).isReplyOfWorker(route.sender(), request))
                                    .setInboxSequence(route.inboxes().get(0).head() - count + 1)
                                    .build());
        }
    }

    /** Returns the number of leading messages that get the same admission decision. Each such part is applied separately. */
    public int countWithSameResult(String sender, SendMessage request, List<ByteString> bodies) {
        if (labeler.concerns(request)) {
            return 1;
        }
        boolean limited = bodies.size() > 1
                && (request.getInboxMax() != 0 || request.getInboxBytesMax() != 0)
                && state.entry().reached(Formats.QUEUES_AND_CHAT)
                && state.nameKind(request.getTo()) == NameKind.PEER;
        return limited
                ? new InboxAdmission(state, state.inboxes().of(request.getTo()), sender, request)
                        .countWithSameResult(bodies)
                : bodies.size();
    }

    public static long bytes(List<ByteString> bodies) {
        long bytes = 0;
        for (ByteString body : bodies) {
            bytes += body.size();
        }
        return bytes;
    }

    /** Returns why the sender may not send to this name, or null if it may. */
    @Nullable Rejection refusal(String sender, SendMessage request, NameKind kind) {
        String to = request.getTo();
        if (isMisdirectedJob(sender, request)) {
            return Rejection.ORDER_WITHOUT_QUEUE;
        }
        return switch (kind) {
            case PEER -> Callers.directRefusal(state, request.getConfinedIssuersList(), sender, to);
            case GROUP, QUEUE -> {
                MemberRecord member = state.groups().rights(to, sender);
                if (member == null) {
                    yield state.nameKindFor(sender, to) == kind ? Rejection.NOT_A_MEMBER : Rejection.UNKNOWN_NAME;
                }
                if (Callers.isBlockedInPair(state, to, sender)) {
                    yield Rejection.NOT_A_MEMBER;
                }
                yield member.getRole() == Role.ROLE_READER ? Rejection.READ_ONLY : null;
            }
            case NAME_KIND_UNSPECIFIED, DELETED_GROUP -> Rejection.UNKNOWN_NAME;
            case UNRECOGNIZED -> throw new IllegalStateException("name " + to + " of unknown kind");
        };
    }

    private boolean isMisdirectedJob(String sender, SendMessage request) {
        return !request.getOrderKey().isEmpty()
                && state.entry().reached(Formats.VERSION_0_4)
                && (state.nameKindFor(sender, request.getTo()) != NameKind.QUEUE
                        || request.getOrderKey().indexOf(0) >= 0);
    }

    private @Nullable Route knownRoute(String sender, String to) {
        if (groupChanges != state.groups().changes()) {
            groupChanges = state.groups().changes();
            blockChanges = -1;
        }
        if (blockChanges != state.peers().blockChanges()) {
            blockChanges = state.peers().blockChanges();
            routes.clear();
            lastRoute = null;
        }
        if (lastRoute != null && lastRoute.to().equals(to) && lastRoute.sender().equals(sender)) {
            return lastRoute;
        }
        Map<String, Route> known = routes.get(sender);
        return known == null ? null : known.get(to);
    }

    // Returns the members' inboxes. Lists are compared by identity, because comparing thousands of names costs as much
    // as the lookups.
    @SuppressWarnings("ReferenceEquality")
    private List<OpenInbox> inboxesOfMembers(String group) {
        List<String> names = state.groups().members(group);
        Members known = members.getOrDefault(group, NO_MEMBERS);
        if (known.names() != names) {
            known = new Members(names, inboxes(names, known));
            members.put(group, known);
        }
        return known.inboxes();
    }

    /** Resolves the inboxes, reusing those of the previous member list. Both lists are sorted and usually differ by a few names. */
    private List<OpenInbox> inboxes(List<String> names, Members before) {
        List<OpenInbox> inboxes = new ArrayList<>(names.size());
        int at = 0;
        for (String name : names) {
            // Test equals first: most names are the same instance, so it returns immediately.
            while (at < before.names().size()
                    && !before.names().get(at).equals(name)
                    && before.names().get(at).compareTo(name) < 0) {
                at++;
            }
            boolean isKnown =
                    at < before.names().size() && before.names().get(at).equals(name);
            inboxes.add(isKnown ? before.inboxes().get(at) : state.inboxes().of(name));
        }
        return inboxes;
    }

    private Route newRoute(String sender, String to, NameKind kind) {
        return switch (kind) {
            case PEER ->
                new Route(
                        sender,
                        to,
                        state.messages().of(Conversations.direct(sender, to)),
                        List.of(state.inboxes().of(to)),
                        null,
                        false,
                        false,
                        Route.Kind.DIRECT);
            case GROUP -> groupRoute(sender, to);
            case QUEUE ->
                new Route(
                        sender,
                        to,
                        state.messages().of(to),
                        List.of(),
                        state.queues().of(to),
                        false,
                        false,
                        Route.Kind.GROUP);
            case NAME_KIND_UNSPECIFIED, DELETED_GROUP, UNRECOGNIZED ->
                throw new IllegalStateException("no route to " + to);
        };
    }

    private Route groupRoute(String sender, String group) {
        OpenConversation conversation = state.messages().of(group);
        if (state.groups().isChannel(group)) {
            conversation.holdsChannel();
            return new Route(sender, group, conversation, List.of(), null, true, true, kindOfGroup(sender, group));
        }
        // Receipts would name the hidden members.
        boolean withoutReceipts = GroupVisibility.hidesMembers(state.transaction(), group, sender);
        return new Route(
                sender,
                group,
                conversation,
                inboxesOfMembers(group),
                null,
                withoutReceipts,
                false,
                kindOfGroup(sender, group));
    }

    private Route.Kind kindOfGroup(String sender, String group) {
        if (!state.groups().isManaged(group)) {
            return Route.Kind.GROUP;
        }
        return state.groups().member(group, sender) == null
                ? Route.Kind.MANAGED_FROM_OUTSIDE
                : Route.Kind.MANAGED_BY_MEMBER;
    }
}
