package io.peerlink.cli.bench.user;

import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Hello;
import io.peerlink.protocol.v1.Outcomes;
import io.peerlink.protocol.v1.Ping;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.RouterFrame;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one new peer attached to some router, with the rules and default timeouts of the JavaScript client's {@code connection.js}. Call it
 * only on its {@link UserLoop}.
 */
public final class User {
    static final int ATTACH_TIMEOUT_MS = 10_000;

    private static final int RECONNECT_MIN_MS = 50;
    private static final int RECONNECT_MAX_MS = 5_000;
    private static final ClientFrame PING =
            ClientFrame.newBuilder().setPing(Ping.getDefaultInstance()).build();

    private final String name;
    private final String token;
    private final List<String> addresses;
    private final Transport transport;
    private final Timers timers;
    private final UserEvents events;
    private final UserOutbox outbox;
    private final UserInbox inbox;
    private final Liveness liveness = new Liveness();

    private @Nullable Attempt current;
    private int addressIndex;
    private int failures;
    private long incarnation;
    private long term;
    private boolean stopped;
    private String lastError = "none";

    User(String name, String token, List<String> addresses, Transport transport, Timers timers, UserEvents events) {
        this.name = name;
        this.token = token;
        this.addresses = addresses;
        this.transport = transport;
        this.timers = timers;
        this.events = events;
        this.outbox = new UserOutbox(events);
        this.inbox = new UserInbox(events);
    }

    public String name() {
        return name;
    }

    /** Returns why the last stream ended. */
    public String lastError() {
        return lastError;
    }

    public void start() {
        if (!stopped) {
            events.connecting();
            current = new Attempt();
            timers.after(ATTACH_TIMEOUT_MS, current::checkAttached);
        }
    }

    /** Sends a numbered message, now or after the next attach. It never times out. */
    public void send(String to, int message) {
        outbox.add(to, message);
        flushIfAttached();
    }

    /** Like {@link #send}, for any other request. */
    public void request(Request request, Runnable onSuccess) {
        outbox.add(request, onSuccess);
        flushIfAttached();
    }

    /** Reads the newest page of a conversation on the user's router. The callback gets the reason of a failure. */
    public void readHistory(String conversation, Consumer<Optional<String>> done) {
        if (current != null && current.attached) {
            current.link.readHistory(current.sessionToken, conversation, done);
        } else {
            done.accept(Optional.of("the user is offline"));
        }
    }

    /** Sends a ping now, unless the user is offline. */
    public void ping() {
        if (current != null && current.attached) {
            current.link.send(PING);
        }
    }

    private void flushIfAttached() {
        if (current != null && current.attached) {
            current.flush();
        }
    }

    /** Breaks the connection, as a failing proxy or network would. The user then returns as after any other loss. */
    public void loseConnection() {
        if (current != null) {
            current.link.reset();
            current.ended("the connection was lost");
        }
    }

    /** Closes the stream without an event. */
    public void stop() {
        stopped = true;
        if (current != null) {
            current.link.close();
            current = null;
        }
    }

    /** One stream. Its events and timers have no effect once it is no longer the current one. */
    private final class Attempt implements Transport.Events {
        private final Transport.Link link = transport.open(addresses.get(addressIndex), this);
        private boolean attached;
        private String sessionToken = "";
        private int unsettledMax;
        private long idlePingMs;

        private boolean isCurrent() {
            return equals(current);
        }

        @Override
        public void opened() {
            if (isCurrent()) {
                Hello.Builder hello = Hello.newBuilder()
                        .setProtocolVersion(1)
                        .setName(name)
                        .setAgent("peerlink-bench")
                        .setRelayAtOnce(true);
                Attach.Builder attach = Attach.newBuilder().setToken(token).setResumeIncarnation(incarnation);
                link.send(ClientFrame.newBuilder().setHello(hello).build());
                link.send(ClientFrame.newBuilder().setAttach(attach).build());
            }
        }

        @Override
        public void received(RouterFrame frame) {
            if (!isCurrent()) {
                return;
            }
            liveness.heard(frame.hasPong());
            if (frame.hasAttached()) {
                onAttached(frame.getAttached());
            } else if (frame.hasError()) {
                onError(frame.getError());
            } else if (frame.hasGoingAway()) {
                ended("the router is going away: " + frame.getGoingAway().getReason());
            } else if (attached) {
                // Not on Attached: a router that accepts sessions and then ends them must not cause a busy loop.
                failures = 0;
                if (frame.hasDeliveries()) {
                    inbox.receive(link, frame.getDeliveries());
                } else if (frame.hasOutcomes()) {
                    onOutcomes(frame.getOutcomes());
                } else if (frame.hasPong()) {
                    idlePingMs = frame.getPong().getIdlePingMs();
                }
            }
        }

        @Override
        public void ended(String reason) {
            if (isCurrent()) {
                addressIndex = (addressIndex + 1) % addresses.size();
                reconnect(reason);
            }
        }

        private void onAttached(Attached frame) {
            if (frame.getTerm() < term) {
                ended("the router is a former leader");
                return;
            }
            attached = true;
            term = frame.getTerm();
            sessionToken = frame.getSessionToken();
            incarnation = frame.getIncarnation();
            unsettledMax = frame.getUnsettledRequestsMax();
            idlePingMs = frame.getIdlePingMs();
            timers.after(Liveness.INTERVAL_MS, this::tick);
            outbox.rewind();
            flush();
            inbox.subscribe(link, frame);
            events.attached(addresses.get(addressIndex));
        }

        private void onOutcomes(Outcomes outcomes) {
            if (outbox.settle(outcomes)) {
                flush();
            } else {
                ended("the request sequences have a gap");
            }
        }

        private void onError(io.peerlink.protocol.v1.Error error) {
            ErrorCode code = error.getCode();
            String reason = code + " " + error.getMessage();
            if (code == ErrorCode.NOT_SUBSCRIBED || code == ErrorCode.CURSOR_BEYOND_HEAD) {
                // These do not end the stream.
                return;
            }
            boolean temporary =
                    code == ErrorCode.SESSION_REPLACED ? !attached : error.getRetryable() || code == ErrorCode.INTERNAL;
            if (code == ErrorCode.UNKNOWN_INCARNATION) {
                incarnation = 0;
                outbox.forgetIncarnation();
                reconnect(reason);
            } else if (temporary) {
                ended(reason);
            } else {
                drop(reason);
                events.gaveUp(reason);
            }
        }

        private void flush() {
            outbox.flush(link, unsettledMax);
        }

        private void checkAttached() {
            if (!attached) {
                ended("the router did not accept the session in time");
            }
        }

        private void tick() {
            if (!isCurrent()) {
                return;
            }
            Liveness.Action action = liveness.tick(outbox.isEmpty() ? idlePingMs : 0);
            if (action == Liveness.Action.DEAD) {
                ended("the router stopped responding");
                return;
            }
            timers.after(Liveness.INTERVAL_MS, this::tick);
            if (action == Liveness.Action.PING) {
                link.send(PING);
            }
        }

        /** The delay doubles with each round over all addresses, and its upper half is random. */
        private void reconnect(String reason) {
            drop(reason);
            int rounds = failures++ / addresses.size();
            double delayMs = Math.min(RECONNECT_MAX_MS, RECONNECT_MIN_MS * Math.pow(2, rounds));
            timers.after(Math.round(delayMs * ThreadLocalRandom.current().nextDouble(0.5, 1)), User.this::start);
        }

        private void drop(String reason) {
            lastError = reason;
            current = null;
            link.close();
            if (attached) {
                events.disconnected();
            }
        }
    }
}
