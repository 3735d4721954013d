package io.peerlink.server.edge.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.peerlink.protocol.v1.AdministrationGrpc;
import io.peerlink.protocol.v1.GetChallengeResponse;
import io.peerlink.protocol.v1.LockPeerRequest;
import io.peerlink.protocol.v1.OperatorProof;
import io.peerlink.protocol.v1.OperatorToken;
import io.peerlink.server.audit.AuditLog;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.LocalOperator;
import io.peerlink.server.config.OperatorList;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.metrics.EdgeMeters;
import io.peerlink.statemachine.Formats;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests operator authentication. Each refused case would otherwise be an authentication bypass. */
final class OperatorGateTest {
    private static final MethodDescriptor<?, ?> LOCK = AdministrationGrpc.getLockPeerMethod();
    private static final LockPeerRequest REQUEST =
            LockPeerRequest.newBuilder().setPeer("bob").setTtlMs(60_000).build();
    private static final EdgeMeters METERS = new EdgeMeters(new SimpleMeterRegistry());
    private static final ByteString CERTIFICATE = ByteString.copyFromUtf8("shown");

    private static final String FROM = "/192.0.2.7:4711";

    @TempDir
    Path directory;

    private KeyPair keys;
    private OperatorGate gate;

    @BeforeEach
    void makeGate() throws Exception {
        keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        gate = gate(entry("ann", keys));
    }

    private OperatorGate gate(String access) throws IOException {
        Path file = Files.writeString(directory.resolve("n1.conf"), "peerlink.access { " + access + " }");
        ServerConfig config = ConfigLoader.load(Optional.of(file), Map.of());
        return gate(config, audit());
    }

    private static OperatorGate gate(ServerConfig config, AuditLog audit) throws IOException {
        return new OperatorGate(config, OperatorList.of(config), audit, new Random(1), METERS);
    }

    private AuditLog audit() throws IOException {
        return AuditLog.open(directory, new AuditLog.Limits(1_000_000, 0), InstantSource.system());
    }

    @Test
    void admitsOperatorWithValidProof() throws Exception {
        assertThat(gate.challenge().getProofNeeded()).isTrue();
        assertThat(gate.require(call(REQUEST, proof(gate.challenge(), keys, LOCK, REQUEST))))
                .isEqualTo("ann");
    }

    @Test
    void refusesMissingOrInvalidProof() throws Exception {
        KeyPair unlisted = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        refused(call(REQUEST, ByteString.EMPTY), "needs an operator's key");
        refused(call(REQUEST, ByteString.copyFromUtf8("\u0001\u0002")), "is malformed");
        refused(call(REQUEST, proof(gate.challenge(), unlisted, LOCK, REQUEST)), "not among this router's operators");
        refused(
                call(
                        REQUEST,
                        proof(
                                GetChallengeResponse.newBuilder()
                                        .setClusterId("peerlink-local")
                                        .setRouterId("n1")
                                        .setNonce(ByteString.copyFrom(new byte[32]))
                                        .build(),
                                keys,
                                LOCK,
                                REQUEST)),
                "came from another router");
    }

    @Test
    void proofIsSingleUseAndBoundToItsCall() throws Exception {
        ByteString proof = proof(gate.challenge(), keys, LOCK, REQUEST);
        gate.require(call(REQUEST, proof));
        refused(call(REQUEST, proof), "already used");

        LockPeerRequest other = REQUEST.toBuilder().setPeer("eve").build();
        refused(call(other, proof(gate.challenge(), keys, LOCK, REQUEST)), "does not match the call");
        refused(
                call(REQUEST, proof(gate.challenge(), keys, AdministrationGrpc.getBackupMethod(), REQUEST)),
                "does not match the call");
        GetChallengeResponse elsewhere =
                gate.challenge().toBuilder().setRouterId("n2").build();
        refused(call(REQUEST, proof(elsewhere, keys, LOCK, REQUEST)), "does not match the call");
        ByteString good = proof(gate.challenge(), keys, LOCK, REQUEST);
        refused(
                new OperatorCall<>(
                        LOCK.getFullMethodName(),
                        REQUEST,
                        good,
                        "",
                        ByteString.copyFromUtf8("another certificate"),
                        FROM,
                        false,
                        "",
                        false,
                        false,
                        Formats.BASELINE),
                "does not match the call");
    }

    @Test
    void acceptsATokenOnlyForThisClusterAndWithinItsLifetime() throws Exception {
        String cluster = gate.challenge().getClusterId();
        Duration hour = Duration.ofHours(1);
        OperatorToken good = token(keys, cluster, Duration.ZERO, hour.multipliedBy(12));
        KeyPair unlisted = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();

        assertThat(gate.require(bearingToken(good))).isEqualTo("ann");
        assertThat(bearingToken(good).toString()).doesNotContain("plo_");
        refused(bearingToken(token(keys, "other", Duration.ZERO, hour)), "another cluster");
        refused(bearingToken(token(keys, cluster, hour.negated(), Duration.ZERO)), "has expired");
        refused(bearingToken(token(keys, cluster, hour, hour.multipliedBy(2))), "in the future");
        refused(
                bearingToken(token(
                        keys, cluster, Duration.ZERO, hour.multipliedBy(12).plusMillis(1))),
                "too long");
        refused(bearingToken(token(unlisted, cluster, Duration.ZERO, hour)), "not among this router's operators");
        refused(
                bearingToken(good.toBuilder()
                        .setExpiresAtMs(good.getExpiresAtMs() - 1)
                        .build()),
                "signature");
        refused(
                bearingToken(
                        good.toBuilder().setIssuedAtMs(good.getIssuedAtMs() + 1).build()),
                "signature");
        refused(
                bearingToken(token(keys, "other", Duration.ZERO, hour).toBuilder()
                        .setClusterId(cluster)
                        .build()),
                "signature");
        refused(bearing("plo_!"), "malformed");
    }

    @Test
    void verifiesABearerTokenEvenIfNoProofIsNeeded() throws Exception {
        gate = gate("registration = open");

        refused(bearing("plk_alice_" + "A".repeat(43)), "not an operator token");
        refused(
                bearingToken(token(keys, gate.challenge().getClusterId(), Duration.ZERO, Duration.ofHours(1))),
                "not among");
    }

    @Test
    void needsNoProofOnLoopbackWithoutOperators() throws Exception {
        OperatorGate open = gate("registration = open");
        assertThat(open.challenge().getProofNeeded()).isFalse();
        assertThat(open.require(call(REQUEST, ByteString.EMPTY))).isEqualTo("loopback");
    }

    @Test
    void refusesAllCallsBeyondLoopbackWithoutOperators() throws Exception {
        Path file = Files.writeString(
                directory.resolve("far.conf"), "peerlink { bind-host = \"0.0.0.0\", insecure = true }");
        OperatorGate far = gate(ConfigLoader.load(Optional.of(file), Map.of()), audit());
        assertThatThrownBy(() -> far.require(call(REQUEST, ByteString.EMPTY))).hasMessageContaining("OPERATOR_NEEDED");
    }

    @Test
    void auditsRequestAndResult() throws Exception {
        ByteString proof = proof(gate.challenge(), keys, LOCK, REQUEST);
        assertThat(gate.admit(call(REQUEST, proof), Runnable::run, CompletableFuture::completedFuture)
                        .join())
                .isEqualTo("ann");
        assertThatThrownBy(() -> gate.admit(call(REQUEST, proof), Runnable::run, CompletableFuture::completedFuture))
                .hasMessageContaining("OPERATOR_NEEDED");
        ByteString second = proof(gate.challenge(), keys, LOCK, REQUEST);
        assertThatThrownBy(() -> gate.admit(call(REQUEST, second), Runnable::run, operator -> {
                            throw new RouterException(
                                    ErrorMapper.error(io.peerlink.statemachine.Rejection.UNKNOWN_NAME));
                        })
                        .join())
                .isInstanceOf(CompletionException.class);

        assertThat(Files.readAllLines(directory.resolve(AuditLog.FILE)))
                .extracting(line ->
                        line.replaceAll("^.*\"operator\"", "\"operator\"").replaceAll(",\"previous.*", ""))
                .containsExactly(
                        "\"operator\":\"ann\",\"call\":\"LockPeer\",\"what\":\"peer=bob ttl_ms=60000\",\"result\":\"asked\"",
                        "\"operator\":\"ann\",\"call\":\"LockPeer\",\"what\":\"peer=bob ttl_ms=60000\",\"result\":\"done\"",
                        "\"operator\":\"stranger\",\"call\":\"LockPeer\",\"what\":\"from=/192.0.2.7:4711 OPERATOR_NEEDED:"
                                + " the challenge was already used, has expired, or came from another router\",\"result\":\"OPERATOR_NEEDED\"",
                        "\"operator\":\"ann\",\"call\":\"LockPeer\",\"what\":\"peer=bob ttl_ms=60000\",\"result\":\"asked\"",
                        "\"operator\":\"ann\",\"call\":\"LockPeer\",\"what\":\"peer=bob ttl_ms=60000\","
                                + "\"result\":\"UNKNOWN_NAME\"");
    }

    @Test
    void rateLimitsAuditOfDeniedCalls() throws Exception {
        for (int i = 0; i < DeniedCallAuditor.LINES + 100; i++) {
            assertThatThrownBy(() -> gate.admit(
                            call(REQUEST, ByteString.EMPTY), Runnable::run, CompletableFuture::completedFuture))
                    .hasMessageContaining("OPERATOR_NEEDED");
        }
        ByteString proof = proof(gate.challenge(), keys, LOCK, REQUEST);
        gate.admit(call(REQUEST, proof), Runnable::run, CompletableFuture::completedFuture)
                .join();

        assertThat(lines().stream().filter(line -> line.contains("\"stranger\"")))
                .hasSize(DeniedCallAuditor.LINES);
        assertThat(lines()).hasSize(DeniedCallAuditor.LINES + 2);
    }

    @Test
    void auditsReadsOnlyIfKeyIsRequired() throws Exception {
        ByteString proof = proof(gate.challenge(), keys, LOCK, REQUEST);
        assertThat(gate.admitReader(call(REQUEST, proof), Runnable::run, CompletableFuture::completedFuture)
                        .join())
                .isEqualTo("ann");
        assertThat(lines()).hasSize(2);
        assertThatThrownBy(() -> gate.admitReader(
                        call(REQUEST, ByteString.EMPTY), Runnable::run, CompletableFuture::completedFuture))
                .hasMessageContaining("OPERATOR_NEEDED");
        await().until(() -> lines().size() == 3);

        OperatorGate open = gate("registration = open");
        assertThat(open.admitReader(call(REQUEST, ByteString.EMPTY), Runnable::run, CompletableFuture::completedFuture)
                        .join())
                .isEqualTo("loopback");
        assertThat(lines()).hasSize(3);
        open.admit(call(REQUEST, ByteString.EMPTY), Runnable::run, CompletableFuture::completedFuture)
                .join();
        assertThat(lines()).as("changes are still audited").hasSize(5);
    }

    private List<String> lines() throws IOException {
        return Files.readAllLines(directory.resolve(AuditLog.FILE));
    }

    @Test
    void doesNotExecuteCallThatCannotBeAudited() throws Exception {
        AuditLog audit = audit();
        OperatorGate mute = gate(ConfigLoader.load(Optional.empty(), Map.of()), audit);
        audit.close();
        AtomicBoolean done = new AtomicBoolean();

        assertThatThrownBy(() -> mute.admit(call(REQUEST, ByteString.EMPTY), Runnable::run, operator -> {
                            done.set(true);
                            return CompletableFuture.completedFuture(operator);
                        })
                        .join())
                .hasMessageContaining("the audit log cannot be written");
        assertThat(done).isFalse();
    }

    @Test
    void returnsResultEvenIfAuditingItFails() throws Exception {
        AuditLog audit = audit();
        OperatorGate gate = gate(ConfigLoader.load(Optional.empty(), Map.of()), audit);
        assertThat(gate.admit(call(REQUEST, ByteString.EMPTY), ForkJoinPool.commonPool(), operator -> {
                            closed(audit);
                            return CompletableFuture.completedFuture("locked");
                        })
                        .join())
                .isEqualTo("locked");
        assertThat(Files.readAllLines(directory.resolve(AuditLog.FILE)))
                .singleElement()
                .asString()
                .contains("\"asked\"");
    }

    @Test
    void callFailureIsNotReportedAsAuditFailure() throws Exception {
        OperatorGate gate = gate("registration = open");
        assertThatThrownBy(() -> gate.admit(
                                call(REQUEST, ByteString.EMPTY),
                                Runnable::run,
                                operator -> CompletableFuture.failedFuture(new IOException("another disk")))
                        .join())
                .hasRootCauseMessage("another disk");
        assertThat(Files.readString(directory.resolve(AuditLog.FILE))).contains("\"result\":\"INTERNAL\"");
    }

    private static void closed(AuditLog audit) {
        try {
            audit.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aRelayingRouterRedeemsTheChallengeOnce() throws Exception {
        OperatorCall<?> call = call(REQUEST, proof(gate.challenge(), keys, LOCK, REQUEST));

        assertThat(gate.admitForRelay(call)).isEqualTo(OperatorGate.RelayAdmission.VERIFIED);
        assertThatThrownBy(() -> gate.admitForRelay(call)).hasMessageContaining("already used");
        assertThat(gate("").admitForRelay(call))
                .as("a router without operators does not authorize relayed calls")
                .isEqualTo(OperatorGate.RelayAdmission.UNVERIFIED);
    }

    @Test
    void aRelayedProofMustNameTheRelayingRouterAndAListedKey() throws Exception {
        GetChallengeResponse ofFollower = gate.challenge().toBuilder()
                .setRouterId("n2")
                .setNonce(ByteString.copyFromUtf8("issued by n2"))
                .build();
        ByteString proof = proof(ofFollower, keys, LOCK, REQUEST);
        KeyPair unlisted = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();

        assertThat(gate.require(relayed(proof, "n2"))).isEqualTo("ann");
        refused(relayed(proof, "n3"), "does not match the call");
        refused(call(REQUEST, proof), "came from another router");
        refused(relayed(proof(ofFollower, unlisted, LOCK, REQUEST), "n2"), "not among this router's operators");
        refused(relayed(ByteString.EMPTY, "n2"), "needs an operator's key");
    }

    @Test
    void theLocalOperatorHasOneTokenAndOnlyReadsAtOtherRouters() throws Exception {
        ServerConfig config = ConfigLoader.load(Optional.empty(), Map.of());
        OperatorList operators = OperatorList.of(config);
        String token = OperatorTokens.random(config.clusterId(), new SecureRandom());
        operators.setLocal(new LocalOperator(token, false));
        OperatorGate own = new OperatorGate(config, operators, audit(), new Random(1), METERS);

        assertThat(own.require(bearing(token))).isEqualTo("(container)");
        assertThat(own.admitForRelay(bearing(token))).isEqualTo(OperatorGate.RelayAdmission.LOCAL_OPERATOR);
        assertThatThrownBy(() -> own.require(bearing(OperatorTokens.random(config.clusterId(), new SecureRandom()))))
                .hasMessageContaining("OPERATOR_NEEDED");
        refused(bearing(token), "not among this router's operators");
        assertThat(gate.require(ofLocalOperator(true))).isEqualTo("(container)");
        assertThatThrownBy(() -> gate.require(ofLocalOperator(false))).hasMessageContaining("read-only");
    }

    private static OperatorCall<?> ofLocalOperator(boolean readOnly) {
        return new OperatorCall<>(
                LOCK.getFullMethodName(),
                REQUEST,
                ByteString.EMPTY,
                "",
                CERTIFICATE,
                FROM,
                false,
                "n2",
                true,
                readOnly,
                Formats.BASELINE);
    }

    @Test
    void refusesOperatorRemovedFromList() throws Exception {
        Path list = directory.resolve("operators.conf");
        Files.writeString(list, entry("ann", keys));
        Path file = Files.writeString(
                directory.resolve("listed.conf"), "peerlink.access.operators-file = \"" + list + "\"");
        ServerConfig config = ConfigLoader.load(Optional.of(file), Map.of());
        OperatorList operators = OperatorList.of(config);
        gate = new OperatorGate(config, operators, audit(), new Random(1), METERS);
        assertThat(gate.require(call(REQUEST, proof(gate.challenge(), keys, LOCK, REQUEST))))
                .isEqualTo("ann");
        GetChallengeResponse before = gate.challenge();
        OperatorCall<?> withToken =
                bearingToken(token(keys, before.getClusterId(), Duration.ZERO, Duration.ofHours(1)));
        assertThat(gate.require(withToken)).isEqualTo("ann");

        Files.writeString(list, "");
        operators.reload();

        assertThat(gate.challenge().getProofNeeded())
                .as("an empty list still requires a proof")
                .isTrue();
        refused(call(REQUEST, ByteString.EMPTY), "needs an operator's key");
        refused(withToken, "not among this router's operators");
        refused(call(REQUEST, proof(before, keys, LOCK, REQUEST)), "not among this router's operators");
    }

    private static String entry(String name, KeyPair keys) {
        return "operators += { name = " + name + ", key = \""
                + Base64.getEncoder().encodeToString(keys.getPublic().getEncoded()) + "\" }\n";
    }

    private void refused(OperatorCall<?> call, String why) {
        assertThatThrownBy(() -> gate.require(call))
                .hasMessageContaining("OPERATOR_NEEDED")
                .hasMessageContaining(why);
    }

    private static OperatorCall<?> call(LockPeerRequest request, ByteString proof) {
        return new OperatorCall<>(
                LOCK.getFullMethodName(),
                request,
                proof,
                "",
                CERTIFICATE,
                FROM,
                false,
                "",
                false,
                false,
                Formats.BASELINE);
    }

    private static OperatorCall<?> relayed(ByteString proof, String by) {
        return new OperatorCall<>(
                LOCK.getFullMethodName(),
                REQUEST,
                proof,
                "",
                CERTIFICATE,
                FROM,
                false,
                by,
                false,
                false,
                Formats.BASELINE);
    }

    private static OperatorCall<?> bearing(String token) {
        return new OperatorCall<>(
                LOCK.getFullMethodName(),
                REQUEST,
                ByteString.EMPTY,
                token,
                CERTIFICATE,
                FROM,
                false,
                "",
                false,
                false,
                Formats.BASELINE);
    }

    /** Signs a token as cluster.proto describes it. The times are relative to now. */
    private static OperatorToken token(KeyPair by, String clusterId, Duration issued, Duration expires)
            throws GeneralSecurityException {
        long now = System.currentTimeMillis();
        OperatorToken.Builder token = OperatorToken.newBuilder()
                .setPublicKey(ByteString.copyFrom(by.getPublic().getEncoded()))
                .setClusterId(clusterId)
                .setIssuedAtMs(now + issued.toMillis())
                .setExpiresAtMs(now + expires.toMillis());
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(by.getPrivate());
        signature.update(Signatures.fields(
                ByteString.copyFromUtf8("peerlink-operator-token-v1"),
                token.getClusterIdBytes(),
                token.getPublicKey(),
                ByteString.copyFromUtf8(Long.toString(token.getIssuedAtMs())),
                ByteString.copyFromUtf8(Long.toString(token.getExpiresAtMs()))));
        return token.setSignature(ByteString.copyFrom(signature.sign())).build();
    }

    private static OperatorCall<?> bearingToken(OperatorToken token) {
        return bearing("plo_" + Base64.getUrlEncoder().withoutPadding().encodeToString(token.toByteArray()));
    }

    private static ByteString proof(
            GetChallengeResponse challenge, KeyPair by, MethodDescriptor<?, ?> method, LockPeerRequest request)
            throws GeneralSecurityException {
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(by.getPrivate());
        signature.update(Signatures.fields(
                ByteString.copyFromUtf8("peerlink-operator-v1"),
                ByteString.copyFromUtf8(challenge.getClusterId()),
                ByteString.copyFromUtf8(challenge.getRouterId()),
                ByteString.copyFromUtf8(method.getFullMethodName()),
                challenge.getNonce(),
                Signatures.sha256(request.toByteString()),
                CERTIFICATE));
        return OperatorProof.newBuilder()
                .setPublicKey(ByteString.copyFrom(by.getPublic().getEncoded()))
                .setNonce(challenge.getNonce())
                .setSignature(ByteString.copyFrom(signature.sign()))
                .build()
                .toByteString();
    }
}
