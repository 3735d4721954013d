package io.peerlink.integration.torture.client;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.SendReceipt;
import io.peerlink.integration.torture.history.Codes;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Names;
import io.peerlink.integration.torture.history.Op;
import io.peerlink.integration.torture.history.Protocol;
import io.peerlink.integration.torture.history.Stamp;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Numbers and records one peer's requests and their outcomes. Thread-safe. */
public final class Chronicle {
    private static final int BODY_SPREAD = 300;

    private final Consumer<Event> history;
    private final int client;
    private final int peer;
    private final AtomicLong numbers = new AtomicLong();
    private @Nullable Event lastRoute;

    /** {@code history} timestamps and stores each event. */
    public Chronicle(Consumer<Event> history, int client, int peer) {
        this.history = history;
        this.client = client;
        this.peer = peer;
    }

    int peer() {
        return peer;
    }

    /** The number of the next request. */
    public long nextNumber() {
        return numbers.incrementAndGet();
    }

    /** Creates an event for this peer. */
    public Event event(Kind kind, Op op, int life) {
        return Event.of(kind, op, client, peer, life);
    }

    public void write(Event event) {
        history.accept(event);
    }

    /** Records the protocol, router index and role that just served this peer, if they differ from the last record. */
    synchronized void route(Protocol protocol, int router, boolean follower) {
        Event route = event(Kind.ROUTE, Op.NONE, 0)
                .code(protocol.code())
                .other(router + 1)
                .extra(follower ? 1 : 0);
        if (!route.equals(lastRoute)) {
            lastRoute = route;
            write(route);
        }
    }

    /** Records a send that is about to be made, and returns the record with the body to send. */
    Send invokeSend(long runId, int life, int conversation) {
        long request = nextNumber();
        byte[] body = new Stamp(peer, life, request, conversation)
                .body(runId, Stamp.BYTES_MIN + (int) (request * 7919 % BODY_SPREAD));
        Event invoked = event(Kind.INVOKE, Op.SEND, life)
                .in(conversation)
                .number(request)
                .hash(Stamp.hash(body));
        write(invoked);
        return new Send(invoked, body);
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    record Send(Event invoked, byte[] body) {}

    /** Records that a request is about to be made. */
    public Event invoke(Op op, int life, int conversation, long place) {
        Event invoked =
                event(Kind.INVOKE, op, life).in(conversation).place(place).number(nextNumber());
        write(invoked);
        return invoked;
    }

    /** Returns a callback that records a request's outcome. {@code place} adds the sequence of an accepted request. */
    public <T> BiConsumer<@Nullable T, @Nullable Throwable> outcome(Event invoked, Placed<T> place) {
        return (value, failure) -> {
            if (value != null) {
                write(place.of(value, changed(invoked, Kind.OK)));
            } else {
                ErrorCode code = codeOf(failure);
                write(changed(invoked, isDefinite(code) ? Kind.FAIL : Kind.UNKNOWN)
                        .code(Codes.of(code)));
            }
        };
    }

    /** Adds an accepted request's result to its record. */
    public interface Placed<T> {
        Event of(T value, Event ok);
    }

    /** Adds an accepted send's sequence and recipient count to its record. */
    public static Event placed(SendReceipt sent, Event ok) {
        return ok.in(Names.conversation(sent.id().conversation()))
                .place(sent.id().sequence())
                .extra(sent.recipients());
    }

    /** Waits for a request, records its outcome, and returns true if it was accepted. */
    <T> boolean settle(Event invoked, CompletableFuture<T> future) {
        try {
            future.whenComplete(this.<T>outcome(invoked, (value, ok) -> ok)).join();
            return true;
        } catch (CompletionException e) {
            return false;
        }
    }

    static Event changed(Event invoked, Kind kind) {
        return new Event(
                0,
                kind,
                invoked.op(),
                0,
                invoked.client(),
                invoked.peer(),
                invoked.life(),
                invoked.other(),
                invoked.conversation(),
                invoked.place(),
                invoked.number(),
                invoked.hash(),
                invoked.extra());
    }

    /** Returns the error code of a failure. */
    public static ErrorCode codeOf(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof PeerLinkException refusal ? refusal.code() : ErrorCode.UNKNOWN;
    }

    /** Returns true if the SDK guarantees that a request with this error had no effect. */
    private static boolean isDefinite(ErrorCode code) {
        return switch (code) {
            case OUTCOME_UNKNOWN, INTERRUPTED, INTERNAL, UNKNOWN -> false;
            default -> true;
        };
    }
}
