package io.peerlink.integration.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.peerlink.client.identity.Identity;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.AccountsGrpc.AccountsBlockingStub;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.Challenge;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.OutcomeRun;
import io.peerlink.protocol.v1.QueriesGrpc;
import io.peerlink.protocol.v1.QueriesGrpc.QueriesBlockingStub;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.RouterGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A session stream without the SDK. It sends arbitrary frames, and returns the router's frames. */
public final class RawSession implements StreamObserver<RouterFrame>, AutoCloseable {
    private static final long PATIENCE_SECONDS = 20;
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("peerlink-session", Metadata.ASCII_STRING_MARSHALLER);

    private final ManagedChannel channel;
    private final StreamObserver<ClientFrame> out;
    private final BlockingQueue<RouterFrame> frames = new LinkedBlockingQueue<>();
    private final CountDownLatch ended = new CountDownLatch(1);

    private RawSession(ManagedChannel channel) {
        this.channel = channel;
        out = RouterGrpc.newStub(channel).session(this);
    }

    /** Opens a stream, and sends nothing. */
    public static RawSession open(String address) {
        return new RawSession(
                ManagedChannelBuilder.forTarget(address).usePlaintext().build());
    }

    /** Like {@link #open(String)}, over TLS. */
    public static RawSession open(String address, ChannelCredentials trust) {
        return new RawSession(Grpc.newChannelBuilder(address, trust).build());
    }

    public RawSession send(ClientFrame frame) {
        out.onNext(frame);
        return this;
    }

    /** Half-closes the stream. */
    public RawSession complete() {
        out.onCompleted();
        return this;
    }

    /** Sends Hello and returns the challenge. */
    public Challenge challenge(String name) {
        send(Frames.hello(name));
        RouterFrame frame = next();
        assertThat(frame.hasChallenge()).as("a challenge, not " + frame).isTrue();
        return frame.getChallenge();
    }

    /** Performs the whole handshake. */
    public Attached attach(Identity who) {
        return attach(who, ByteString.EMPTY);
    }

    /** Like {@link #attach(Identity)}, bound to the SHA-256 of a TLS certificate. */
    public Attached attach(Identity who, ByteString certificate) {
        send(Frames.frame(Frames.attach(who, challenge(who.name()), certificate)));
        RouterFrame frame = next();
        assertThat(frame.hasAttached()).as("attached, not " + frame).isTrue();
        return frame.getAttached();
    }

    public RouterFrame next() {
        try {
            RouterFrame frame = frames.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertThat(frame).as("a frame within " + PATIENCE_SECONDS + " s").isNotNull();
            return frame == null ? RouterFrame.getDefaultInstance() : frame;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Asserts that the next frame is an error, and returns it. */
    public Error error() {
        RouterFrame frame = next();
        assertThat(frame.hasError()).as("an error, not " + frame).isTrue();
        return frame.getError();
    }

    /** Asserts that the next frame is this error, and that the stream then ends. */
    public void assertEndsWith(ErrorCode code) {
        assertThat(error().getCode()).isEqualTo(code);
        awaitEnd();
    }

    /** Asserts that the stream still works: the next frame after a Ping is its Pong. */
    public void assertAlive() {
        send(Frames.ping(4711));
        assertThat(next().getPong().getNonce()).isEqualTo(4711);
    }

    /** Reads the outcome runs of this many requests. */
    public List<OutcomeRun> outcomes(int requests) {
        List<OutcomeRun> runs = new ArrayList<>();
        int count = 0;
        while (count < requests) {
            RouterFrame frame = next();
            assertThat(frame.hasOutcomes()).as("outcomes, not " + frame).isTrue();
            runs.addAll(frame.getOutcomes().getRunsList());
            count = runs.stream().mapToInt(OutcomeRun::getCount).sum();
        }
        return runs;
    }

    /** Sends one request frame of one request and returns its outcome. */
    public OutcomeRun outcome(ClientFrame request) {
        return send(request).outcomes(1).get(0);
    }

    public void assertRefused(ClientFrame request, ErrorCode code) {
        OutcomeRun outcome = outcome(request);
        assertThat(outcome.hasRefused()).as("a refusal, not " + outcome).isTrue();
        assertThat(outcome.getRefused().getCode()).isEqualTo(code);
    }

    public void awaitEnd() {
        try {
            assertThat(ended.await(PATIENCE_SECONDS, TimeUnit.SECONDS))
                    .as("the stream ended")
                    .isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns a stub for queries to the same router with this token. */
    public QueriesBlockingStub queries(String token) {
        return queries().withInterceptors(with(token));
    }

    /** Like {@link #queries(String)}, for the Accounts service. */
    public AccountsBlockingStub accounts(String token) {
        return AccountsGrpc.newBlockingStub(channel).withInterceptors(with(token));
    }

    private static ClientInterceptor with(String token) {
        Metadata headers = new Metadata();
        headers.put(TOKEN, token);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** Returns a stub for queries to the same router without a token. */
    public QueriesBlockingStub queries() {
        return QueriesGrpc.newBlockingStub(channel);
    }

    public ManagedChannel channel() {
        return channel;
    }

    @Override
    public void onNext(RouterFrame frame) {
        // A router sends empty outcomes whenever a commit is slow.
        if (!frame.hasOutcomes() || frame.getOutcomes().getRunsCount() > 0) {
            frames.add(frame);
        }
    }

    @Override
    public void onError(Throwable t) {
        ended.countDown();
    }

    @Override
    public void onCompleted() {
        ended.countDown();
    }

    /** Closes the connection without ending the stream first. */
    public void cut() {
        channel.shutdownNow();
    }

    @Override
    public void close() {
        cut();
    }
}
