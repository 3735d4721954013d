package io.peerlink.server.edge.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.Challenge;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Hello;
import io.peerlink.protocol.v1.Ping;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.relay.v1.LinkMessage;
import io.peerlink.server.edge.auth.AttachProof;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.link.LinkThread;
import io.peerlink.server.link.RouterLinks;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.NotLeaderException;
import io.peerlink.server.raft.tunnel.Tunnel;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests the attach handshake, including its log commands. */
final class PeerStreamTest extends EdgeFixture {
    private static final InetSocketAddress REMOTE = new InetSocketAddress("192.0.2.1", 1234);

    private final KeyPair keys = newKeys();
    private final ByteString publicKey = ByteString.copyFrom(keys.getPublic().getEncoded());
    private PeerStream stream = new PeerStream(context, mapper, jwts, client);

    private static KeyPair newKeys() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private void hello() {
        stream.onFrame(ClientFrame.newBuilder()
                .setHello(Hello.newBuilder().setProtocolVersion(1).setName("alice"))
                .build());
    }

    private void register() throws GeneralSecurityException {
        attach(stream, client, 0);
    }

    /** Starts the attach of another stream, and returns its client. */
    private RecordedTransport attachAnother(long incarnation) throws GeneralSecurityException {
        RecordedTransport other = new RecordedTransport();
        stream = new PeerStream(context, mapper, jwts, other);
        hello();
        attach(stream, other, incarnation);
        return other;
    }

    private void attach(PeerStream to, RecordedTransport from, long incarnation) throws GeneralSecurityException {
        Challenge challenge = from.sent.get(0).getChallenge();
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(keys.getPrivate());
        signature.update(new AttachProof(challenge.getClusterId(), "alice", challenge.getNonce(), ByteString.EMPTY)
                .signedBytes(publicKey));
        to.onFrame(ClientFrame.newBuilder()
                .setAttach(Attach.newBuilder()
                        .setResumeIncarnation(incarnation)
                        .setPublicKey(publicKey)
                        .setSignature(ByteString.copyFrom(signature.sign()))
                        .setRegister(true))
                .build());
    }

    private void attachToALeader() throws GeneralSecurityException {
        leadership.gained(7);
        hello();
        register();
        assertThat(batcher.appendNext()).isTrue();
    }

    @Test
    void registersAndAttachesInOneEntry() throws Exception {
        attachToALeader();
        assertThat(client.sent.get(0).getChallenge().getUndecided()).isFalse();
        assertThat(client.sent.get(0).getChallenge().getRouterId())
                .isEqualTo(context.config().routerId());
        assertThat(log.batch().getCommandsList())
                .extracting(Command::getKindCase)
                .containsExactly(Command.KindCase.REGISTER_PEER, Command.KindCase.OPEN_SESSION);

        log.answer(new Outcome.Registered(true), new Outcome.SessionOpened(3, 0, 0, 0, 0, "n1", 7));

        await().until(() -> client.sent.size() == 2);
        Attached attached = client.sent.get(1).getAttached();
        assertThat(attached.getRegistered()).isTrue();
        assertThat(attached.getName()).isEqualTo("alice");
        assertThat(attached.getScopesList()).containsExactly("send", "receive", "manage");
        assertThat(attached.getIncarnation()).isEqualTo(3);
        assertThat(attached.getTerm()).isEqualTo(7);
        assertThat(attached.getRouterAddressesList())
                .as("the current members, not the configured ones")
                .containsExactly("n4:7401");
    }

    @Test
    void aKeyNeedsANameInHello() throws Exception {
        stream.onFrame(ClientFrame.newBuilder()
                .setHello(Hello.newBuilder().setProtocolVersion(1))
                .build());
        assertThat(errors()).isEmpty();

        register();

        assertThat(errors().get(0).getCode()).isEqualTo(ErrorCode.BAD_NAME);
    }

    @Test
    void limitsPingsBeforeAttach() {
        ClientFrame ping =
                ClientFrame.newBuilder().setPing(Ping.newBuilder().setNonce(7)).build();
        for (int i = 0; i < 100; i++) {
            stream.onFrame(ping);
        }
        assertThat(client.sent).hasSize(100).allMatch(RouterFrame::hasPong);

        stream.onFrame(ping);
        assertThat(errors().get(0).getCode()).isEqualTo(ErrorCode.PROTOCOL_VIOLATION);
    }

    @Test
    void refusedRegistrationSendsOnlyTheError() throws Exception {
        attachToALeader();
        // The real state machine would also refuse the second command.
        log.answer(new Outcome.Refused(Rejection.NAME_TAKEN), new Outcome.SessionOpened(3, 0, 0, 0, 0, "n1", 7));
        awaitReplies();

        assertThat(client.ended).isDone();
        assertThat(context.sessions().size()).isZero();
        assertThat(client.sent.stream().filter(frame -> !frame.hasChallenge()))
                .extracting(RouterFrame::getKindCase)
                .containsExactly(RouterFrame.KindCase.ERROR);
        assertThat(errors().get(0).getCode()).isEqualTo(ErrorCode.NAME_TAKEN);
    }

    @Test
    void authenticatesDuringElectionAndAttachesAfterWinningIt() throws Exception {
        hello();
        assertThat(client.sent.get(0).getChallenge().getUndecided()).isTrue();
        register();
        assertThat(batcher.appendNext()).as("there is no leader").isFalse();

        leadership.gained(7);

        assertThat(batcher.appendNext()).isTrue();
        log.answer(new Outcome.Registered(true), new Outcome.SessionOpened(3, 0, 0, 0, 0, "n1", 7));
        await().until(() -> client.sent.size() == 2);
        assertThat(client.sent.get(1).getAttached().getTerm()).isEqualTo(7);
    }

    @Test
    void aRouterThatStopsRedirectsTheWaitingAttach() throws Exception {
        hello();
        register();

        otherLeader.set(Optional.of("10.0.0.2:7401"));
        leadership.stop();
        leadership.check();

        assertThat(errors().get(0).getCode()).isEqualTo(ErrorCode.NOT_LEADER);
        assertThat(errors().get(0).getLeaderAddress()).isEqualTo("10.0.0.2:7401");
        assertThat(client.ended).isDone();
        assertThat(batcher.appendNext()).isFalse();
    }

    /** Starts an attach from an address that has used up its registration burst. */
    private void attachFromABusyAddress() throws GeneralSecurityException {
        for (int i = 0; i < 10; i++) {
            assertThat(context.limits().attaches().admit(REMOTE, "busy-" + i, publicKey))
                    .isEmpty();
        }
        leadership.gained(7);
        client.address = REMOTE;
        stream = new PeerStream(context, mapper, jwts, client);
        hello();
    }

    @Test
    void registrationOverRateLimitNeverReachesLog() throws Exception {
        attachFromABusyAddress();

        register();

        assertThat(batcher.appendNext()).as("a command was submitted").isFalse();
        assertThat(errors()).singleElement().satisfies(error -> {
            assertThat(error.getCode()).isEqualTo(ErrorCode.RATE_LIMITED);
            assertThat(error.getRetryable()).isTrue();
        });
        assertThat(client.ended).isDone();
        assertThat(limited("registrations")).isEqualTo(1);
        assertThat(limited("sessions")).isZero();
    }

    private double limited(String reason) {
        return meters.get("peerlink.attaches.limited")
                .tag("reason", reason)
                .counter()
                .count();
    }

    /** Starts an attach of a peer that has used up its session burst. */
    private void attachOnceMore() throws GeneralSecurityException {
        registered.keys.put("alice", publicKey);
        for (int i = 0; i < 10; i++) {
            assertThat(context.limits().attaches().admit(REMOTE, "alice", publicKey))
                    .isEmpty();
        }
        leadership.gained(7);
        client.address = REMOTE;
        stream = new PeerStream(context, mapper, jwts, client);
        hello();
    }

    @Test
    void attachOverRateLimitNeverReachesLog() throws Exception {
        attachOnceMore();

        register();

        assertThat(batcher.appendNext()).as("a command was submitted").isFalse();
        assertThat(errors()).singleElement().satisfies(error -> {
            assertThat(error.getCode()).isEqualTo(ErrorCode.RATE_LIMITED);
            assertThat(error.getMessage()).contains("(limit 1; limits.sessions-per-second)");
            assertThat(error.getRetryable()).isTrue();
        });
        assertThat(client.ended).isDone();
        assertThat(limited("sessions")).isEqualTo(1);
        assertThat(context.limits().attaches().admit(REMOTE, "somebody-else", publicKey))
                .as("another name from the same address")
                .isEmpty();
    }

    @Test
    void attachLimitRecoversAfterOneSecond() throws Exception {
        attachOnceMore();
        clock.advance(Duration.ofSeconds(1));

        register();

        assertThat(batcher.appendNext()).isTrue();
    }

    @Test
    void attachesWithWrongKeyDoNotConsumePeerQuota() throws Exception {
        registered.keys.put("alice", publicKey);
        for (int i = 0; i < 100; i++) {
            context.limits().attaches().admit(REMOTE, "alice", ByteString.copyFromUtf8("a thief's"));
        }
        assertThat(context.limits().attaches().admit(REMOTE, "alice", publicKey))
                .isEmpty();
    }

    @Test
    void registrationLimitRecoversAfterOneSecond() throws Exception {
        attachFromABusyAddress();
        clock.advance(Duration.ofSeconds(1));

        register();

        assertThat(batcher.appendNext()).isTrue();
    }

    @Test
    void attachWithRegisteredKeyIsNotChargedToAddress() throws Exception {
        registered.keys.put("alice", publicKey);
        attachFromABusyAddress();

        register();

        assertThat(batcher.appendNext()).isTrue();
    }

    @Test
    void attachWithWrongKeyIsChargedToAddress() throws Exception {
        registered.keys.put("alice", ByteString.copyFromUtf8("of another alice"));
        attachFromABusyAddress();

        register();

        assertThat(errors().get(0).getCode()).isEqualTo(ErrorCode.RATE_LIMITED);
        assertThat(batcher.appendNext()).isFalse();
    }

    @Test
    void revocationBeforeTheOutcomeOfTheAttachEndsTheStream() throws Exception {
        attachToALeader();

        context.sessions().end(Effect.AccessEnded.ofPeer("alice", 0, Rejection.WRONG_KEY));
        log.answer(new Outcome.Registered(true), new Outcome.SessionOpened(3, 0, 0, 0, 0, "n1", 7));
        awaitReplies();

        assertThat(client.sent)
                .extracting(RouterFrame::getKindCase)
                .containsExactly(RouterFrame.KindCase.CHALLENGE, RouterFrame.KindCase.GOING_AWAY);
        assertThat(context.sessions().size()).isZero();
    }

    @Test
    void aCrowdedRouterAsksForRarePings() {
        for (int count = 1; count <= 3_000; count++) {
            context.sessions().add(new SessionRegistry.SessionKey("user-" + count, 1), stream);
        }
        stream.onFrame(
                ClientFrame.newBuilder().setPing(Ping.getDefaultInstance()).build());

        assertThat(client.sent.get(0).getPong().getIdlePingMs()).isBetween(20_000, 25_000);
    }

    @Test
    void anAttachInProgressHoldsTheLastSlotUntilItEnds() throws Exception {
        attachToALeader();
        PeerStream first = stream;

        assertThat(attachAnother(0).sent)
                .last()
                .satisfies(frame -> assertThat(frame.getError().getMessage()).contains("the cluster is full"));
        assertThatThrownBy(() -> context.sessions().addPoll(Principal.ofKey("bob"), new CompletableFuture<>()))
                .hasMessageContaining("limits.sessions");
        first.onClosed();
        assertThat(attachAnother(0).ended).isNotDone();
    }

    @Test
    void aSessionResumesOnAFullRouterInItsOwnSlot() throws Exception {
        attachToALeader();
        log.answer(new Outcome.Registered(true), new Outcome.SessionOpened(3, 0, 0, 0, 0, "n1", 7));
        await().until(() -> client.sent.size() == 2);

        RecordedTransport resumed = attachAnother(3);
        assertThat(resumed.ended).isNotDone();
        await().until(batcher::appendNext);
        log.answer(new Outcome.Registered(false), new Outcome.SessionOpened(3, 0, 0, 0, 0, "n1", 7));

        await().until(() -> resumed.sent.size() == 2);
        assertThat(resumed.sent.get(1).hasAttached()).isTrue();
        assertThat(context.sessions().size()).isOne();
    }

    @Test
    void theSessionsOfAFullRouterCanStillWaitForJobsAndReplies() {
        context.sessions().add(new SessionRegistry.SessionKey("alice", 3), stream);
        Principal worker = Principal.ofKey("alice").inSession(3);

        context.sessions().addPoll(worker, new CompletableFuture<>());

        assertThatThrownBy(() -> context.sessions().addPoll(worker, new CompletableFuture<>()))
                .hasMessageContaining("limits.sessions");
    }

    @Test
    void aFailedBarrierDoesNotReportASessionTokenAsUnknown() throws Exception {
        attachToALeader();
        log.answer(new Outcome.Registered(true), new Outcome.SessionOpened(3, 0, 0, 0, 0, "n1", 7));
        await().until(() -> client.sent.size() == 2);
        LinearizableReads noLeader = new LinearizableReads() {
            @Override
            public CompletableFuture<Void> awaitReadIndex() {
                return CompletableFuture.failedFuture(new NotLeaderException(Optional.empty()));
            }

            @Override
            public <T> T read(Function<StateView, T> query) {
                throw new AssertionError("nothing is read");
            }
        };
        List<LinkMessage.KindCase> responses = new ArrayList<>();

        try (LinkThread thread = new LinkThread()) {
            Tunnel.Dialer never = (router, first, listener) -> {
                throw new AssertionError("nothing is dialled");
            };
            RouterLinks links = new RouterLinks(config, "n1", OptionalLong::empty, List::of, never, thread);
            ClusterSessions lookups = new ClusterSessions(context.sessions(), links, noLeader);
            for (String token : List.of(client.sent.get(1).getAttached().getSessionToken(), "unknown.n1")) {
                lookups.onMessage(
                        "n2",
                        LinkMessage.newBuilder().setSessionToken(token).build(),
                        response -> responses.add(response.getKindCase()));
            }
        }

        assertThat(responses)
                .containsExactly(LinkMessage.KindCase.SESSION_UNCONFIRMED, LinkMessage.KindCase.KIND_NOT_SET);
    }

    @Test
    void everyEndOfAnAttachASessionOrAPollReturnsItsSlot() throws Exception {
        attachToALeader();
        log.answer(new Outcome.Refused(Rejection.NAME_TAKEN), new Outcome.SessionOpened(3, 0, 0, 0, 0, "n1", 7));
        awaitReplies();
        assertThat(context.sessions().freeSlots()).isOne();

        RecordedTransport drained = attachAnother(0);
        await().until(batcher::appendNext);
        log.answer(new Outcome.Registered(true), new Outcome.SessionOpened(4, 0, 0, 0, 0, "n1", 7));
        await().until(() -> drained.sent.size() == 2);
        assertThat(context.sessions().freeSlots()).isZero();
        context.sessions().goAway("the router is shutting down", Optional.empty());
        assertThat(context.sessions().freeSlots()).isOne();

        CompletableFuture<Void> abandoned = new CompletableFuture<>();
        context.sessions().addPoll(Principal.ofKey("bob"), abandoned);
        abandoned.cancel(false);
        assertThat(context.sessions().freeSlots()).isOne();
    }
}
