package io.peerlink.server.edge.admin;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageOrBuilder;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetChallengeResponse;
import io.peerlink.protocol.v1.OperatorProof;
import io.peerlink.server.audit.AuditLog;
import io.peerlink.server.config.LocalOperator;
import io.peerlink.server.config.OperatorList;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.ServerConfig.Operator;
import io.peerlink.server.edge.EdgeObserver;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates and audits administrative calls.
 *
 * <p>An operator signs a single-use challenge and the request with a listed key, or presents a token signed with
 * that key. No proof is needed if the router lists no operators, listens only on loopback and declares no proxy. The
 * web port is stricter, and refuses such calls itself outside development mode. The gate writes each admitted change to
 * the audit log before and after it runs, and a rate-limited sample of denied calls. Thread-safe.
 */
public final class OperatorGate {
    private static final Logger LOGGER = LoggerFactory.getLogger(OperatorGate.class);

    private static final String STALE = "the challenge was already used, has expired, or came from another router";
    private static final ByteString PURPOSE = ByteString.copyFromUtf8("peerlink-operator-v1");

    private final ServerConfig config;
    private final OperatorList operators;
    private final AuditLog audit;
    private final DeniedCallAuditor refused;
    private final EdgeObserver observer;
    private final boolean proofNeeded;
    private final OperatorChallenges challenges;
    private final OperatorTokens tokens;

    /**
     * Creates the gate. Resolves host names, so do not call it on an event loop.
     *
     * @param random generates the challenges; must be thread-safe and cryptographically secure
     */
    public OperatorGate(
            ServerConfig config,
            OperatorList operators,
            AuditLog audit,
            RandomGenerator random,
            EdgeObserver observer) {
        this.config = config;
        this.operators = operators;
        this.audit = audit;
        this.refused = new DeniedCallAuditor(audit);
        this.challenges = new OperatorChallenges(random, System::nanoTime);
        this.tokens = new OperatorTokens(config, operators);
        this.observer = observer;
        this.proofNeeded = config.needsOperator();
    }

    /** What a router has established about a call that it relays. */
    public enum RelayAdmission {
        /** It has verified the credential, and redeemed any challenge. */
        VERIFIED,
        /** It needs no proof, and so has not redeemed the challenge. */
        UNVERIFIED,
        /** The caller is its local operator, whose token no other router knows. */
        LOCAL_OPERATOR
    }

    public GetChallengeResponse challenge() {
        return GetChallengeResponse.newBuilder()
                .setNonce(challenges.issue())
                .setClusterId(config.clusterId())
                .setRouterId(config.routerId())
                .setProofNeeded(proofNeeded)
                .setWebTokenNeeded(proofNeeded || !config.development())
                .setWebUrl(browserUrl())
                .build();
    }

    /** Returns this router's own URL, unless {@code web.urls} shows that browsers reach the routers under other names. */
    private String browserUrl() {
        String own = config.webUrl();
        List<String> urls = config.web().urls();
        return own.isEmpty() || urls.isEmpty() || urls.contains(own) ? own : urls.get(0);
    }

    /**
     * Authenticates and executes an operator's call, and audits both the request and its result. Verifies a signature, so do not call it on
     * an event loop.
     *
     * @param work the executor for the task
     * @param task receives the operator's name
     */
    public <T> CompletableFuture<T> admit(
            OperatorCall<?> call, Executor work, Function<String, CompletableFuture<T>> task) {
        String operator = requireAndAuditDenial(call).name();
        CompletableFuture<Void> requestAudited = write(operator, call, "asked");
        return requestAudited
                .thenComposeAsync(written -> task.apply(operator), work)
                .handle((answer, failure) -> requestAudited.isCompletedExceptionally()
                        ? CompletableFuture.<T>failedFuture(unwritable(call, failure))
                        : audited(operator, call, answer, failure))
                .thenCompose(Function.identity());
    }

    /**
     * Like {@link #admit}, for a read-only call. The call is not audited if the router requires no key: the entry would identify no
     * operator, and any local user could fill the disk with such entries.
     */
    public <T> CompletableFuture<T> admitReader(
            OperatorCall<?> call, Executor work, Function<String, CompletableFuture<T>> task) {
        return proofNeeded
                ? admit(call, work, task)
                : CompletableFuture.completedFuture(require(call)).thenComposeAsync(task, work);
    }

    /**
     * Authenticates a call that another router will execute and audit. Only this router can redeem the challenge that it
     * issued. The other router verifies the signature again, against its own list of operators.
     */
    RelayAdmission admitForRelay(OperatorCall<?> call) {
        Operator _ = requireAndAuditDenial(call);
        if (call.proof().isEmpty()
                && operators.withLocalToken(call.bearerToken()).isPresent()) {
            return RelayAdmission.LOCAL_OPERATOR;
        }
        return proofNeeded ? RelayAdmission.VERIFIED : RelayAdmission.UNVERIFIED;
    }

    private static RouterException unwritable(OperatorCall<?> call, @Nullable Throwable failure) {
        LOGGER.error("refused {} because the audit log cannot be written", call.name(), failure);
        return new RouterException(
                ErrorCode.INTERNAL,
                "the request was not executed because the audit log cannot be written",
                "see the router's log");
    }

    /** Audits the result. The caller receives the result even if that write fails, because the call has already taken effect. */
    private <T> CompletableFuture<T> audited(
            String operator, OperatorCall<?> call, @Nullable T answer, @Nullable Throwable failure) {
        return write(
                        operator,
                        call,
                        failure == null
                                ? "done"
                                : ErrorMapper.error(failure).getCode().name())
                .handle((written, unwritten) -> {
                    if (unwritten != null) {
                        LOGGER.error(
                                "failed to write the result of {} by {} to the audit log",
                                call.name(),
                                operator,
                                unwritten);
                    }
                    return null;
                })
                .thenCompose(_ -> failure == null
                        ? CompletableFuture.completedFuture(answer)
                        : CompletableFuture.failedFuture(failure));
    }

    /** Audits only a refusal. */
    Operator requireAndAuditDenial(OperatorCall<?> call) {
        try {
            return requireOperator(call);
        } catch (RouterException e) {
            refused.write(
                    call.from(),
                    call.name(),
                    String.valueOf(e.getMessage()),
                    ErrorMapper.error(e).getCode());
            throw e;
        }
    }

    /** Authenticates and authorizes the call and returns the operator's name, without auditing. */
    public String require(OperatorCall<?> call) {
        return requireOperator(call).name();
    }

    Operator requireOperator(OperatorCall<?> call) {
        try {
            Operator operator = authenticate(call);
            if (operator.readOnly() && !call.readOnly()) {
                throw new RouterException(
                        ErrorCode.NOT_PERMITTED,
                        "operator " + operator.name() + " has the role read-only",
                        "ask an operator with the role admin");
            }
            observer.operatorCalled(true);
            return operator;
        } catch (RouterException e) {
            observer.operatorCalled(false);
            throw e;
        }
    }

    private Operator authenticate(OperatorCall<?> call) {
        if (call.localOperator()) {
            return LocalOperator.OF_ANOTHER_ROUTER;
        }
        // Verify a token even if none is required, so that a client cannot mistake a bad token for a valid one.
        if (call.proof().isEmpty() && !call.bearerToken().isEmpty()) {
            return tokens.verify(call.bearerToken(), System.currentTimeMillis());
        }
        if (!proofNeeded && !call.proxied()) {
            return new Operator(ServerConfig.NO_OPERATOR, ByteString.EMPTY, false);
        }
        if (call.proof().isEmpty()) {
            throw refusal("this call needs an operator's key or token");
        }
        OperatorProof proof;
        try {
            proof = OperatorProof.parseFrom(call.proof());
        } catch (InvalidProtocolBufferException e) {
            throw refusal("the operator's proof is malformed");
        }
        Optional<Operator> operator = operators.withKey(proof.getPublicKey());
        if (operator.isEmpty()) {
            throw refusal("the key is not among this router's operators");
        }
        boolean relayed = !call.relayedBy().isEmpty();
        if (!relayed && !challenges.isValid(proof.getNonce())) {
            throw refusal(STALE);
        }
        byte[] signed = Signatures.fields(
                PURPOSE,
                ByteString.copyFromUtf8(config.clusterId()),
                ByteString.copyFromUtf8(relayed ? call.relayedBy() : config.routerId()),
                ByteString.copyFromUtf8(call.method()),
                proof.getNonce(),
                Signatures.sha256(call.request().toByteString()),
                call.channelBinding());
        if (Signatures.fault(proof.getPublicKey(), signed, proof.getSignature()).isPresent()) {
            throw refusal("the signature does not match the call");
        }
        if (!relayed && !challenges.use(proof.getNonce())) {
            throw refusal(STALE);
        }
        return operator.get();
    }

    private static RouterException refusal(String message) {
        return new RouterException(
                ErrorCode.OPERATOR_NEEDED,
                message,
                "create a key with peerlink operator init, list it in access.operators-file on every router, and pass it with --operator");
    }

    private CompletableFuture<Void> write(String operator, OperatorCall<?> call, String result) {
        return audit.write(operator, call.name(), describe(call.request()), result);
    }

    /** Formats a request for the audit log. Hashes appear in hex, as on the command line. */
    private static String describe(MessageOrBuilder request) {
        return request.getAllFields().entrySet().stream()
                .filter(field -> !field.getKey().getOptions().getDebugRedact())
                .map(field -> field.getKey().getName() + "=" + text(field.getValue()))
                .collect(Collectors.joining(" "));
    }

    private static String text(Object value) {
        if (value instanceof ByteString bytes) {
            return HexFormat.of().formatHex(bytes.toByteArray());
        }
        return value instanceof MessageOrBuilder message ? "{" + describe(message) + "}" : String.valueOf(value);
    }
}
