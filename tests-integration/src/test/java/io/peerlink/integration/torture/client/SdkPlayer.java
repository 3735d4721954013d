package io.peerlink.integration.torture.client;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.HistoryPage;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Names;
import io.peerlink.integration.torture.history.Op;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * A peer that uses the Java SDK, over gRPC or a WebSocket. Outcomes, messages and receipts arrive on the SDK's threads.
 */
final class SdkPlayer implements Player {
    /** The sends that may be outstanding. A peer with a rate may have those of two seconds. */
    private static final int WINDOW_MIN = 64;

    private static final int HISTORY_PAGE = 1_000;
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(5);

    private final int number;
    private final ClientSettings settings;
    private final Life.PeerState peerState;
    private final int window;
    private final Semaphore outstanding;
    private final Set<Integer> groups = new TreeSet<>();
    private int lastLife;
    private @Nullable Life life;

    SdkPlayer(int number, ClientSettings settings, Life.PeerState peerState, int lastLife) {
        this.number = number;
        this.settings = settings;
        this.peerState = peerState;
        this.lastLife = lastLife;
        this.window = Math.max(WINDOW_MIN, (int) (2 * settings.rateOf(number)));
        this.outstanding = new Semaphore(window);
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public Set<Integer> groups() {
        return groups;
    }

    private Chronicle chronicle() {
        return peerState.chronicle();
    }

    /** Starts the next session. Returns when it is attached, or after a minute without a leader. */
    @Override
    public void arrive() {
        Life next = new Life(peerState, settings, ++lastLife);
        life = next;
        next.client().connect();
    }

    /** Queries the peer's groups, because a restarted process does not know them. */
    @Override
    public void recallGroups() {
        for (String group : client().groups().join()) {
            groups.add(Names.groupOf(Names.conversation(group)));
        }
    }

    /** Closes the session, with or without waiting for outstanding requests. */
    @Override
    public void depart(boolean settled) {
        Life leaving = life;
        if (leaving != null) {
            if (settled) {
                leaving.client().drain(DRAIN_LIMIT);
            }
            leaving.close();
        }
        life = null;
    }

    private Life life() {
        Life current = life;
        if (current == null) {
            throw new IllegalStateException(Names.peer(number) + " is away");
        }
        return current;
    }

    private PeerLinkClient client() {
        return life().client();
    }

    @Override
    public void sendTo(int peer) {
        send(Names.peer(peer), Names.direct(number, peer));
    }

    @Override
    public void sendToGroup(int group) {
        send(Names.group(group), Names.inGroup(group));
    }

    private void send(String to, int conversation) {
        outstanding.acquireUninterruptibly();
        Chronicle.Send send = chronicle().invokeSend(settings.runId(), lastLife, conversation);
        client().sendAsync(OutgoingMessage.bytes(to, send.body(), "application/x-torture"))
                .whenComplete(chronicle().outcome(send.invoked(), Chronicle::placed))
                .whenComplete((any, failure) -> outstanding.release());
    }

    private Event invoke(Op op, int conversation, long place) {
        return chronicle().invoke(op, lastLife, conversation, place);
    }

    /** Creates a group, or finds that it exists. */
    @Override
    public void create(int group) {
        Event invoked = invoke(Op.CREATE, Names.inGroup(group), 0);
        if (chronicle().settle(invoked, client().createGroup(Names.group(group)))) {
            groups.add(group);
        }
    }

    @Override
    public void join(int group) {
        Event invoked = invoke(Op.JOIN, Names.inGroup(group), 0);
        var joining = client().joinGroup(Names.group(group));
        if (chronicle().settle(invoked, joining) || refusal(joining) == ErrorCode.ALREADY_A_MEMBER) {
            groups.add(group);
        }
    }

    @Override
    public void leave(int group) {
        Event invoked = invoke(Op.LEAVE, Names.inGroup(group), 0);
        var leaving = client().leaveGroup(Names.group(group));
        if (chronicle().settle(invoked, leaving) || refusal(leaving) == ErrorCode.NOT_A_MEMBER) {
            groups.remove(group);
        }
    }

    private static ErrorCode refusal(CompletableFuture<?> failed) {
        try {
            failed.join();
            return ErrorCode.UNKNOWN;
        } catch (CompletionException e) {
            return Chronicle.codeOf(e);
        }
    }

    /** Marks the conversation of the last presented message read up to that message. */
    @Override
    public void markRead() {
        MessageId last = life().lastPresented();
        if (last == null) {
            return;
        }
        Event invoked = invoke(Op.READ, Names.conversation(last.conversation()), last.sequence());
        client().markRead(last).whenComplete(chronicle().outcome(invoked, (mark, ok) -> ok));
    }

    /**
     * Opens a new session, and returns true if the whole inbox is already confirmed. Otherwise the new session receives the remaining
     * entries.
     */
    @Override
    public boolean isQuiet() {
        depart(true);
        arrive();
        var attachment = client().attachment();
        boolean quiet = outstanding.availablePermits() == window
                && attachment.isPresent()
                && attachment.get().inbox().cursor() == attachment.get().inbox().head();
        client().drain(DRAIN_LIMIT);
        return quiet;
    }

    @Override
    public void noteQuiet() {
        life().witness().quiet();
    }

    @Override
    public void noteStored(int conversation) {
        long before = 0;
        boolean more = true;
        while (more) {
            HistoryPage page;
            try {
                page = client().history(Names.conversationName(conversation), before, HISTORY_PAGE)
                        .join();
            } catch (CompletionException e) {
                return;
            }
            page.messages().forEach(life().witness()::stored);
            more = page.more() && !page.messages().isEmpty();
            before = more ? page.messages().get(0).id().sequence() : 0;
        }
    }
}
