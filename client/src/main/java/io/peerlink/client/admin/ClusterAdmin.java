package io.peerlink.client.admin;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.admin.RouterInfo.RouterAddress;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.session.Channels;
import io.peerlink.client.session.Endpoint;
import io.peerlink.client.session.ErrorMapper;
import io.peerlink.protocol.v1.AdministrationGrpc;
import io.peerlink.protocol.v1.AdministrationGrpc.AdministrationBlockingStub;
import io.peerlink.protocol.v1.AssignPeerRequest;
import io.peerlink.protocol.v1.BackupRequest;
import io.peerlink.protocol.v1.ChangeMembersRequest;
import io.peerlink.protocol.v1.CreateCheckpointRequest;
import io.peerlink.protocol.v1.CreateCheckpointResponse;
import io.peerlink.protocol.v1.CreateInviteRequest;
import io.peerlink.protocol.v1.DrainSessionsRequest;
import io.peerlink.protocol.v1.ErasePeerRequest;
import io.peerlink.protocol.v1.FreeNameRequest;
import io.peerlink.protocol.v1.GetErasureRequest;
import io.peerlink.protocol.v1.GrantBackEndRequest;
import io.peerlink.protocol.v1.InspectionGrpc;
import io.peerlink.protocol.v1.ListInvitesRequest;
import io.peerlink.protocol.v1.ListInvitesResponse;
import io.peerlink.protocol.v1.LockPeerRequest;
import io.peerlink.protocol.v1.MailSignInLinkRequest;
import io.peerlink.protocol.v1.MailSignInLinkResponse;
import io.peerlink.protocol.v1.NotificationsGrpc;
import io.peerlink.protocol.v1.Replacement;
import io.peerlink.protocol.v1.RevokeInviteRequest;
import io.peerlink.protocol.v1.SignInsGrpc;
import io.peerlink.protocol.v1.TransferLeadershipRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Administers a running cluster: membership, leadership, invites, checkpoints and backups. It finds the leader
 * automatically for the operations that need it.
 *
 * <p>All methods block and report failures as {@link PeerLinkException}. A rejected call changes nothing. After
 * {@link ErrorCode#OUTCOME_UNKNOWN}, the change may or may not have been applied. Thread-safe.
 */
public final class ClusterAdmin {
    private static final long POLL_MS = 100;
    private static final int INVITES_PAGE = 5_000;
    /** The minimum timeout of a membership change. It is long because a new router must first copy the whole state. */
    private static final Duration CHANGE_TIMEOUT_MIN = Duration.ofMinutes(10);
    /** Long enough for any backup. Keepalive pings detect an unresponsive router much earlier. */
    private static final Duration BACKUP_TIMEOUT = Duration.ofHours(12);

    /** Once a router has named the leader, the remaining servers get this long each to answer. */
    private static final Duration ALTERNATIVE_TIMEOUT = Duration.ofSeconds(2);

    private static final Set<ErrorCode> TRANSIENT = Set.of(
            ErrorCode.OUTCOME_UNKNOWN,
            ErrorCode.UNAVAILABLE,
            ErrorCode.NOT_LEADER,
            ErrorCode.ROUTER_UNREACHABLE,
            ErrorCode.SHUTTING_DOWN,
            ErrorCode.OVERLOADED);

    private final List<String> servers;
    private final Duration timeout;
    private final ClusterClient routers;
    private final ClusterClient alternatives;
    private final Channels channels;
    private final OperatorCredential operator;

    /** Creates a client without TLS or an operator key. See {@link #ClusterAdmin(List, Duration, RouterTrust)}. */
    public ClusterAdmin(List<String> servers, Duration timeout) {
        this(servers, timeout, RouterTrust.plainText());
    }

    /**
     * Creates a client without an operator key.
     *
     * @param servers the client addresses (host:port) of some of the cluster's routers
     * @param timeout the timeout for finding the leader, and for every call that does not copy data
     * @param trust how to verify routers
     * @throws IllegalArgumentException if an address is not host:port with a port from 1 to 65535
     */
    public ClusterAdmin(List<String> servers, Duration timeout, RouterTrust trust) {
        this(servers, timeout, trust, Optional.empty());
    }

    /**
     * Creates a client that authenticates as an operator. See {@link #ClusterAdmin(List, Duration, RouterTrust)} for
     * the other parameters.
     *
     * @param operator the key that signs each call. Without one, calls fail with OPERATOR_NEEDED unless the router
     *     listens on loopback only and has no operators configured.
     */
    public ClusterAdmin(List<String> servers, Duration timeout, RouterTrust trust, Optional<Identity> operator) {
        this(servers, timeout, trust, OperatorCredential.of(operator));
    }

    /**
     * Creates a client that authenticates with an operator token. See {@link #ClusterAdmin(List, Duration, RouterTrust)}
     * for the other parameters.
     */
    public ClusterAdmin(List<String> servers, Duration timeout, RouterTrust trust, OperatorToken token) {
        this(servers, timeout, trust, OperatorCredential.of(token));
    }

    private ClusterAdmin(List<String> servers, Duration timeout, RouterTrust trust, OperatorCredential operator) {
        servers.forEach(Endpoint::of);
        this.servers = List.copyOf(servers);
        this.timeout = timeout;
        this.routers = new ClusterClient(timeout, trust);
        this.alternatives =
                new ClusterClient(timeout.compareTo(ALTERNATIVE_TIMEOUT) < 0 ? timeout : ALTERNATIVE_TIMEOUT, trust);
        this.channels = new Channels(trust);
        this.operator = operator;
    }

    /**
     * Creates an operator token with this client's key, and checks that a router accepts it. It needs no leader.
     *
     * @param ttl at most the routers' {@code access.operator-token-ttl}
     * @throws IllegalStateException if this client has no operator key; a token cannot create another
     * @throws PeerLinkException OPERATOR_NEEDED if the key is not listed or the lifetime is too long
     */
    public OperatorToken createToken(Duration ttl) {
        Identity key =
                operator.key().orElseThrow(() -> new IllegalStateException("creating a token needs an operator key"));
        for (int i = 0; ; i++) {
            try {
                return routers.createToken(servers.get(i), key, ttl);
            } catch (PeerLinkException e) {
                if (e.code() != ErrorCode.UNAVAILABLE || i == servers.size() - 1) {
                    throw e;
                }
            }
        }
    }

    /**
     * Returns the web endpoint of the first router that responds and has its web port enabled. If no responding router
     * has, the result has no URL. It needs neither a leader nor an operator key.
     *
     * @throws PeerLinkException UNAVAILABLE if no router responds
     */
    public WebEndpoint webEndpoint() {
        WebEndpoint found = null;
        PeerLinkException failure = null;
        for (String server : servers) {
            try {
                found = routers.webEndpoint(server);
                if (found.url().isPresent()) {
                    break;
                }
            } catch (PeerLinkException e) {
                if (e.code() != ErrorCode.UNAVAILABLE) {
                    throw e;
                }
                failure = e;
            }
        }
        if (found == null) {
            throw Objects.requireNonNull(failure, "the list of servers is empty");
        }
        return found;
    }

    /**
     * Adds a router that is running and waiting to join. Blocks until it has caught up and become a voter, for up to 10
     * minutes or the configured timeout, whichever is longer.
     *
     * @return the members after the change
     */
    public List<RouterAddress> add(RouterAddress router) {
        return change(ChangeMembersRequest.newBuilder().setAdd(protocol(router)).build());
    }

    /** Removes a router and returns the remaining members. */
    public List<RouterAddress> remove(String routerId) {
        return change(ChangeMembersRequest.newBuilder().setRemove(routerId).build());
    }

    /** Adds one router and removes another in a single step, and returns the members after the change. */
    public List<RouterAddress> replace(String oldRouterId, RouterAddress router) {
        return change(ChangeMembersRequest.newBuilder()
                .setReplace(Replacement.newBuilder().setOldRouterId(oldRouterId).setReplacement(protocol(router)))
                .build());
    }

    /**
     * Replaces a router that has lost its data with the one that now runs with its id and addresses, and with {@code join-when-empty}.
     * Does nothing if that router is already the member. Blocks like {@link #add}, and returns the members after the change.
     */
    public List<RouterAddress> replace(String routerId) {
        return change(ChangeMembersRequest.newBuilder()
                .setReplace(Replacement.newBuilder().setOldRouterId(routerId))
                .build());
    }

    private List<RouterAddress> change(ChangeMembersRequest request) {
        Duration callTimeout = timeout.compareTo(CHANGE_TIMEOUT_MIN) > 0 ? timeout : CHANGE_TIMEOUT_MIN;
        return onLeader(leader -> mutate(leader, callTimeout, router -> router.changeMembers(request)))
                .getRoutersList()
                .stream()
                .map(router -> new RouterAddress(
                        router.getRouterId(), router.getClientAddress(), router.getRaftAddress(), router.getListener()))
                .toList();
    }

    /**
     * Transfers leadership to another router.
     *
     * @param routerId the new leader; if empty, the follower that has been in sync the longest
     * @return the new leader's id
     */
    public String transferLeadership(Optional<String> routerId) {
        TransferLeadershipRequest request = TransferLeadershipRequest.newBuilder()
                .setRouterId(routerId.orElse(""))
                .build();
        return onLeader(leader -> mutate(leader, timeout, router -> router.transferLeadership(request)))
                .getLeaderId();
    }

    /**
     * Creates a single-use registration invite.
     *
     * @param name restricts the invite to this name; if empty, it is valid for any unused name
     * @param ttl how long the invite is valid, from 1 minute to 365 days
     */
    public InviteCode createInvite(Optional<String> name, Duration ttl) {
        String code = InviteCode.random();
        CreateInviteRequest request = CreateInviteRequest.newBuilder()
                .setCodeHash(InviteCode.hash(code))
                .setName(name.orElse(""))
                .setTtlMs(ttl.toMillis())
                .build();
        long expiresAtMs = onLeader(leader -> mutate(leader, timeout, router -> router.createInvite(request)))
                .getExpiresAtMs();
        return new InviteCode(code, Instant.ofEpochMilli(expiresAtMs));
    }

    /** Returns the unused invites, which may include expired ones. Routers store only the hashes of the codes. */
    public List<InviteInfo> invites() {
        return invites(INVITES_PAGE);
    }

    /** Like {@link #invites()}, with an explicit page size. */
    List<InviteInfo> invites(int pageSize) {
        List<InviteInfo> all = new ArrayList<>();
        ByteString after = ByteString.EMPTY;
        while (true) {
            ListInvitesRequest request = ListInvitesRequest.newBuilder()
                    .setAfterCodeHash(after)
                    .setPageSize(pageSize)
                    .build();
            ListInvitesResponse page = onLeader(leader -> call(leader, timeout, router -> router.listInvites(request)));
            int size = page.getInvitesCount();
            // A router without paging support returns the same page every time.
            if (size == 0 || page.getInvites(size - 1).getCodeHash().equals(after)) {
                return List.copyOf(all);
            }
            page.getInvitesList().forEach(invite -> all.add(InviteInfo.of(invite)));
            if (!page.getMore()) {
                return List.copyOf(all);
            }
            after = page.getInvites(size - 1).getCodeHash();
        }
    }

    /**
     * Revokes an invite. Fails with INVITE_INVALID if it does not exist.
     *
     * @param codeOrHash the code, or its SHA-256 in hex as returned by {@link #invites}
     */
    public void revokeInvite(String codeOrHash) {
        RevokeInviteRequest request = RevokeInviteRequest.newBuilder()
                .setCodeHash(InviteCode.toCodeHash(codeOrHash))
                .build();
        onLeader(leader -> mutate(leader, timeout, router -> router.revokeInvite(request)));
    }

    /**
     * Revokes a peer's lost or stolen key immediately and ends its sessions. The peer keeps its inbox, groups and
     * history. Fails with UNKNOWN_NAME.
     *
     * @param peer the peer's name
     * @param ttl how long the returned code is valid
     * @return a code whose holder can register a new key for the name
     */
    public InviteCode lockPeer(String peer, Duration ttl) {
        String code = InviteCode.random();
        LockPeerRequest request = LockPeerRequest.newBuilder()
                .setPeer(peer)
                .setCodeHash(InviteCode.hash(code))
                .setTtlMs(ttl.toMillis())
                .build();
        long expiresAtMs = onLeader(leader -> mutate(leader, timeout, router -> router.lockPeer(request)))
                .getExpiresAtMs();
        return new InviteCode(code, Instant.ofEpochMilli(expiresAtMs));
    }

    /**
     * Makes the name of a deleted group or queue unused. Does nothing for an unused name. Fails with NAME_TAKEN if the
     * name is in use or ever held a message.
     */
    public void freeName(String name) {
        FreeNameRequest request = FreeNameRequest.newBuilder().setName(name).build();
        onLeader(leader -> mutate(leader, timeout, router -> router.freeName(request)));
    }

    /**
     * Gives a peer's name to a JWT issuer. This revokes the peer's key and tokens and ends its sessions. The peer keeps
     * its inbox, groups and history. Fails with UNKNOWN_NAME or NOT_A_PEER.
     *
     * @param issuer the issuer's {@code name} in the routers' configuration
     * @param subject the {@code sub} claim of the user who gets the name; if empty, the next JWT for the name decides
     */
    public void assignPeer(String peer, String issuer, Optional<String> subject) {
        AssignPeerRequest request = AssignPeerRequest.newBuilder()
                .setPeer(peer)
                .setIssuer(issuer)
                .setSubject(subject.orElse(""))
                .build();
        onLeader(leader -> mutate(leader, timeout, router -> router.assignPeer(request)));
    }

    /**
     * Erases a peer permanently: its credentials, profile, memberships, direct conversations and everything that it sent. The name stays
     * reserved. The call returns once the peer has lost its access, and is safe to repeat.
     *
     * @param purgeNow purge the routers' files without waiting for {@code retention.purge-delay}
     */
    public Erasure erasePeer(String peer, boolean purgeNow) {
        ErasePeerRequest request = ErasePeerRequest.newBuilder()
                .setPeer(peer)
                .setPurgeNow(purgeNow)
                .build();
        return Erasure.of(onLeader(leader -> mutate(leader, timeout, router -> router.erasePeer(request))));
    }

    /** Makes a peer the back end of a JWT issuer, or revokes that if the issuer is empty. A peer is the back end of at most one issuer. */
    public void grantBackEnd(String peer, Optional<String> issuer) {
        GrantBackEndRequest request = GrantBackEndRequest.newBuilder()
                .setPeer(peer)
                .setIssuer(issuer.orElse(""))
                .build();
        onLeader(leader -> mutate(leader, timeout, router -> router.grantBackEnd(request)));
    }

    /** Returns the calls for any peer's tokens, schedules and webhooks, for the owners of groups, and for the hold after a restore. */
    public Recovery recovery() {
        return new Recovery(this);
    }

    /** Returns the calls for the users and the managed groups of any JWT issuer. */
    public Governance governance() {
        return new Governance(this);
    }

    /** Returns the calls for the sign-in links and the sign-ins of any issuer's users. */
    public SignIns signIns() {
        return new SignIns(this);
    }

    /** Returns the queries about any message, queue or peer. */
    public Inspection inspection() {
        return new Inspection(this);
    }

    /** Returns the progress of an erasure. Fails with UNKNOWN_NAME if none was requested. */
    public Erasure erasure(String peer) {
        GetErasureRequest request = GetErasureRequest.newBuilder().setPeer(peer).build();
        return Erasure.of(onLeader(leader -> call(leader, timeout, router -> router.getErasure(request))));
    }

    /**
     * Returns the name of the peer that an API token or a JWT acts as. Needs no operator key. A JWT's first use registers
     * its name. Fails with BAD_TOKEN.
     */
    public String peerName(String token) {
        return onLeader(
                leader -> routers.peerName(leader, token),
                Set.of(
                        ErrorCode.NOT_LEADER,
                        ErrorCode.UNAVAILABLE,
                        ErrorCode.SHUTTING_DOWN,
                        ErrorCode.UPGRADE_PENDING));
    }

    /**
     * Takes a checkpoint of one router's state now.
     *
     * @param hostPort the router's client address, or {@code host:port/ID} as in {@link ClusterClient}
     * @return the log index that the checkpoint covers
     */
    public long checkpoint(String hostPort) {
        Route route = Route.parse(hostPort);
        CreateCheckpointRequest request = CreateCheckpointRequest.newBuilder()
                .setTargetRouterId(route.routerId())
                .build();
        CreateCheckpointResponse response = call(route.address(), timeout, router -> router.createCheckpoint(request));
        return response.getIndex();
    }

    /**
     * Makes one router end some of its sessions gradually, so that their clients attach to other routers. Does not wait for that. Fails
     * with CHANGE_REFUSED if no other router accepts sessions.
     *
     * @param hostPort the router's client address, or {@code host:port/ID} as in {@link ClusterClient}
     * @param sessions at least 1
     * @return the number of sessions that will end, which is lower if the router has fewer
     */
    public int drainSessions(String hostPort, int sessions) {
        Route route = Route.parse(hostPort);
        DrainSessionsRequest request = DrainSessionsRequest.newBuilder()
                .setTargetRouterId(route.routerId())
                .setSessions(sessions)
                .build();
        try {
            return call(route.address(), timeout, router -> router.drainSessions(request))
                    .getSessions();
        } catch (PeerLinkException e) {
            if (e.code() != ErrorCode.UNAVAILABLE) {
                throw e;
            }
            throw new PeerLinkException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "the router at " + hostPort + " did not respond; it may or may not be ending sessions",
                    "check its sessions with peerlink cluster status before you retry",
                    true,
                    e);
        }
    }

    /**
     * Downloads a backup from the leader: the files of a new checkpoint, followed by {@code backup.json}. The leader
     * first confirms its leadership, so the backup contains everything that was acknowledged before the call.
     *
     * @param directory a local directory that is empty or does not exist yet
     * @throws UncheckedIOException if the directory cannot be written
     */
    public BackupInfo backup(Path directory) {
        return onLeader(leader -> backup(leader, BackupRequest.getDefaultInstance(), directory));
    }

    /**
     * Downloads a backup like {@link #backup}, but from a specific router, which need not be the leader. The backup may
     * lack acknowledged changes; {@link BackupInfo#index} is the last log index that it contains.
     *
     * @param hostPort the router's client address, or {@code host:port/ID} as in {@link ClusterClient}
     * @param directory a local directory that is empty or does not exist yet
     */
    public BackupInfo backupOf(String hostPort, Path directory) {
        Route route = Route.parse(hostPort);
        return backup(
                route.address(),
                BackupRequest.newBuilder()
                        .setMayLag(true)
                        .setTargetRouterId(route.routerId())
                        .build(),
                directory);
    }

    private BackupInfo backup(String hostPort, BackupRequest request, Path directory) {
        return call(hostPort, BACKUP_TIMEOUT, router -> {
            try {
                return new BackupDownload(directory, router.backup(request)).run();
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write " + directory, e);
            }
        });
    }

    /**
     * Returns the leader's client address, waiting up to the timeout for a leader. If the leader responds at one of the
     * configured servers, that address is returned, because its advertised address may be unreachable behind a port
     * mapping.
     *
     * @throws PeerLinkException UNAVAILABLE if no leader is found in time
     */
    public String leaderAddress() {
        return awaitLeader().address();
    }

    /**
     * Like {@link #leaderAddress}, but returns an address for {@link ClusterClient} that also reaches the leader through
     * a load balancer or a follower.
     */
    public String leaderRoute() {
        return awaitLeader().route().toString();
    }

    /** The leader's own address, and the preferred route to it. */
    private record Found(String address, Route route) {}

    private Found awaitLeader() {
        long deadline = System.nanoTime() + timeout.toNanos();
        do {
            Optional<Found> leader = findLeader();
            if (leader.isPresent()) {
                return leader.get();
            }
            pause();
        } while (System.nanoTime() < deadline);
        throw new PeerLinkException(
                ErrorCode.UNAVAILABLE,
                "no leader is known to any of " + String.join(",", servers),
                "check the routers with: peerlink cluster status",
                true);
    }

    private Optional<Found> findLeader() {
        Set<String> answered = new HashSet<>();
        List<Found> named = new ArrayList<>();
        for (String server : servers) {
            try {
                Leadership router = (named.isEmpty() ? routers : alternatives).leadership(server);
                if (router.ready()) {
                    return Optional.of(new Found(server, new Route(server, router.routerId())));
                }
                answered.add(router.routerId());
                router.leader()
                        .filter(leader -> !leader.address().isEmpty())
                        .ifPresent(
                                leader -> named.add(new Found(leader.address(), new Route(server, leader.routerId()))));
            } catch (PeerLinkException e) {
                // Another server may answer.
                if (e.code().isDistrust() && named.isEmpty()) {
                    throw e;
                }
            }
        }
        // A leader that answered at a given address is not ready yet. The next round asks it again.
        List<Found> elsewhere = named.stream()
                .filter(leader -> !answered.contains(leader.route().routerId()))
                .toList();
        return elsewhere.stream()
                .filter(leader -> leads(leader.route()))
                .findFirst()
                .or(() -> elsewhere.stream()
                        .findFirst()
                        .map(leader -> new Found(leader.address(), new Route(leader.address(), ""))));
    }

    private boolean leads(Route route) {
        try {
            return alternatives.leadership(route.toString()).ready();
        } catch (PeerLinkException e) {
            return false;
        }
    }

    /** Runs a task against the leader. Retries with a newly discovered leader after NOT_LEADER, until the timeout. */
    private <T> T onLeader(Function<String, T> task) {
        return onLeader(task, Set.of(ErrorCode.NOT_LEADER));
    }

    private <T> T onLeader(Function<String, T> task, Set<ErrorCode> retried) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            try {
                return task.apply(awaitLeader().route().address());
            } catch (PeerLinkException e) {
                if (!retried.contains(e.code()) || System.nanoTime() >= deadline) {
                    throw e;
                }
                pause();
            }
        }
    }

    <T> T inspect(Function<InspectionGrpc.InspectionBlockingStub, T> task) {
        return onLeader(leader -> call(leader, timeout, router -> task.apply(inspectionStub(router))));
    }

    <T> T repair(Function<InspectionGrpc.InspectionBlockingStub, T> task) {
        return onLeader(leader -> mutate(leader, timeout, router -> task.apply(inspectionStub(router))));
    }

    /** Returns a stub with the same credential and deadline. */
    private static InspectionGrpc.InspectionBlockingStub inspectionStub(AdministrationBlockingStub router) {
        return InspectionGrpc.newBlockingStub(router.getChannel())
                .withDeadline(router.getCallOptions().getDeadline());
    }

    <T> T readSignIns(Function<SignInsGrpc.SignInsBlockingStub, T> task) {
        return onLeader(leader -> call(leader, timeout, router -> task.apply(signInsStub(router))));
    }

    <T> T changeSignIns(Function<SignInsGrpc.SignInsBlockingStub, T> task) {
        return onLeader(leader -> mutate(leader, timeout, router -> task.apply(signInsStub(router))));
    }

    /** The router waits for its mail relay, so the call gets more time than others. */
    MailSignInLinkResponse mailSignInLink(MailSignInLinkRequest request) {
        return onLeader(leader -> mutate(
                leader,
                timeout.plusMinutes(1),
                router -> NotificationsGrpc.newBlockingStub(router.getChannel())
                        .withDeadline(router.getCallOptions().getDeadline())
                        .mailSignInLink(request)));
    }

    private static SignInsGrpc.SignInsBlockingStub signInsStub(AdministrationBlockingStub router) {
        return SignInsGrpc.newBlockingStub(router.getChannel())
                .withDeadline(router.getCallOptions().getDeadline());
    }

    /**
     * Carries a call that is safe to repeat across a change of leader. The timeout starts at the first failure, because a leader that
     * stops responding uses up that of the call.
     */
    <T> T repeat(Supplier<T> call) {
        OptionalLong deadline = OptionalLong.empty();
        while (true) {
            try {
                return call.get();
            } catch (PeerLinkException e) {
                if (deadline.isEmpty()) {
                    deadline = OptionalLong.of(System.nanoTime() + timeout.toNanos());
                }
                if (!TRANSIENT.contains(e.code()) || System.nanoTime() >= deadline.getAsLong()) {
                    throw e;
                }
                pause();
            }
        }
    }

    /** Makes a call that changes state. If there is no response, the outcome is unknown. */
    private <T> T mutate(String leader, Duration callTimeout, Function<AdministrationBlockingStub, T> task) {
        try {
            return call(leader, callTimeout, task);
        } catch (PeerLinkException e) {
            if (e.code() != ErrorCode.UNAVAILABLE) {
                throw e;
            }
            throw new PeerLinkException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "the leader at " + leader + " did not respond; the change may or may not have been applied",
                    "check the result (peerlink cluster members, peerlink admin invites) before you retry;"
                            + " if an unlock code was lost, lock the peer again",
                    true,
                    e);
        }
    }

    private <T> T call(String hostPort, Duration callTimeout, Function<AdministrationBlockingStub, T> task) {
        ManagedChannel channel = channels.openWatched(hostPort);
        try {
            AdministrationBlockingStub stub =
                    operator.applyTo(AdministrationGrpc.newBlockingStub(channel), channel, timeout);
            return task.apply(stub.withDeadlineAfter(callTimeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (StatusRuntimeException e) {
            throw ErrorMapper.of(hostPort, e);
        } finally {
            channel.shutdownNow();
        }
    }

    private static io.peerlink.protocol.v1.RouterAddress protocol(RouterAddress router) {
        return io.peerlink.protocol.v1.RouterAddress.newBuilder()
                .setRouterId(router.routerId())
                .setClientAddress(router.clientAddress())
                .setRaftAddress(router.raftAddress())
                .setListener(router.listener())
                .build();
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PeerLinkException(ErrorCode.INTERRUPTED, "interrupted while waiting for a leader", "", true, e);
        }
    }
}
