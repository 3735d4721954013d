package io.peerlink.server.edge.api;

import com.google.protobuf.Message;
import io.peerlink.protocol.v1.BackupRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.schema.RequestFormats;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.account.AccountHandler;
import io.peerlink.server.edge.account.TokenHandler;
import io.peerlink.server.edge.admin.AdminContext;
import io.peerlink.server.edge.admin.AdminHandler;
import io.peerlink.server.edge.admin.BackupRequests;
import io.peerlink.server.edge.admin.BackupStream;
import io.peerlink.server.edge.admin.ClusterAccess;
import io.peerlink.server.edge.admin.ClusterHandler;
import io.peerlink.server.edge.admin.OperatorCall;
import io.peerlink.server.edge.admin.OperatorGate;
import io.peerlink.server.edge.application.BackEndHandler;
import io.peerlink.server.edge.application.FeedHandler;
import io.peerlink.server.edge.application.GroupHandler;
import io.peerlink.server.edge.application.ImportHandler;
import io.peerlink.server.edge.application.IssuerCaller;
import io.peerlink.server.edge.application.ManagedGroupHandler;
import io.peerlink.server.edge.application.MoveHandler;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.chat.ChatChanges;
import io.peerlink.server.edge.chat.ChatHandler;
import io.peerlink.server.edge.chat.KeptContentType;
import io.peerlink.server.edge.inbox.InboxHandler;
import io.peerlink.server.edge.notification.MailHandler;
import io.peerlink.server.edge.notification.SettingsHandler;
import io.peerlink.server.edge.protocol.AccessChanges;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.OperatorChanges;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.ExportQueries;
import io.peerlink.server.edge.query.OperatorQueries;
import io.peerlink.server.edge.query.PeerQueries;
import io.peerlink.server.edge.query.QueryHandler;
import io.peerlink.server.edge.query.SearchHandler;
import io.peerlink.server.edge.query.ThreadQueries;
import io.peerlink.server.edge.query.TimelineQueries;
import io.peerlink.server.edge.queue.ActiveWorkers;
import io.peerlink.server.edge.queue.QueueAdministration;
import io.peerlink.server.edge.queue.QueueHandler;
import io.peerlink.server.edge.request.SubmitHandler;
import io.peerlink.server.edge.schedule.ScheduleHandler;
import io.peerlink.server.edge.session.Authenticator;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.session.JwtLogin;
import io.peerlink.server.edge.session.PeerStream;
import io.peerlink.server.edge.session.PollContext;
import io.peerlink.server.edge.session.SessionCallbacks;
import io.peerlink.server.edge.session.SessionDrain;
import io.peerlink.server.edge.session.SessionTransport;
import io.peerlink.server.edge.signin.SignInHandler;
import io.peerlink.server.edge.signin.SignInLinkHandler;
import io.peerlink.server.edge.unary.UnaryAdmission;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.edge.webhook.WebhookHandler;
import io.peerlink.server.edge.withdraw.ErasureHandler;
import io.peerlink.server.edge.withdraw.WithdrawHandler;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.StateView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Executes calls and sessions on this router, by binding each {@link Operation} to its handler. */
public final class LocalApi implements ClientApi, BackupApi {
    private final EdgeContext context;
    private final FrameMapper mapper;
    private final JwtLogin jwts;
    private final Authenticator authenticator;
    private final QueryHandler queries;
    private final LinearizableReads reads;
    private final ActiveWorkers workers;
    private final SessionDrain drain;
    private final OpenRequests requests;
    private final Set<String> isolated;
    private final Map<String, Handler<Message, ? extends Message>> handlers = new HashMap<>();
    private final @Nullable AdminHandler admin;

    private interface Handler<Q, R> {
        CompletableFuture<R> handle(Q request, CallContext call);
    }

    private interface PeerHandler<Q, R> {
        CompletableFuture<R> handle(Principal caller, Q request, CallContext call);
    }

    private interface LoginHandler<Q, R> {
        CompletableFuture<R> handle(Authenticator.Login login, Q request, CallContext call);
    }

    private interface Query<Q, R> {
        R read(Principal caller, StateView view, Q request);
    }

    /** Authenticates an operator and then runs a task, which gets the operator's name. */
    private interface OperatorAdmission<R> {
        CompletableFuture<R> admit(OperatorCall<?> call, Function<String, CompletableFuture<R>> task);
    }

    /** Serves peers and operators. Resolves host names, so it must not run on an event loop. */
    public LocalApi(EdgeContext context, ClusterAccess cluster) {
        this(context, cluster.reads(), cluster);
    }

    /** Serves only peers, for the simulation, which has no cluster to administer. */
    public static LocalApi forPeers(EdgeContext context, LinearizableReads reads) {
        return new LocalApi(context, reads, null);
    }

    private LocalApi(EdgeContext context, LinearizableReads reads, @Nullable ClusterAccess cluster) {
        this.context = context;
        this.reads = reads;
        this.workers = new ActiveWorkers(context.batcher()::clockMs);
        ServerConfig config = context.config();
        this.isolated = Issuer.isolated(config.access().issuers());
        this.drain = new SessionDrain(context.sessions(), context.leadership(), context.placement(), config.drain());
        this.requests = new OpenRequests(context.leadership(), context.sessions());
        this.mapper =
                new FrameMapper(config, context.retention(), context.freeSpace()::refusesMessages, context.clock());
        UnaryAdmission admission = new UnaryAdmission(
                config.limits(), context.format(), context.batcher(), context.limits(), context.observer(), mapper);
        WritePath writes = new WritePath(mapper, admission, context.batcher());
        PollContext polls = new PollContext(context.sessions(), context.dispatcher(), context.timer());
        AccessChanges changes = new AccessChanges(context.batcher());
        this.jwts = new JwtLogin(
                context.issuers(),
                context.clock(),
                writes,
                context.leadership(),
                config.access().registration(),
                context.work());
        this.authenticator = new Authenticator(context, jwts);
        this.queries = new QueryHandler(reads, context.queries());

        TokenHandler tokens =
                new TokenHandler(writes, context.random(), config.limits().tokensPerPeer());
        QueueHandler queues = new QueueHandler(writes, polls, queries, workers, context.observer(), context.random());
        bindPeerOperations(
                new SubmitHandler(
                        writes,
                        reads,
                        context.signals(),
                        context.observer(),
                        context.work(),
                        config.limits().bodyBytes()),
                new InboxHandler(writes, polls, queries, reads, context.observer(), context.work()),
                new AccountHandler(config.clusterId(), changes, context.work()),
                tokens);
        QueueAdministration queueChanges = new QueueAdministration(writes, queues, reads, context.work());
        WithdrawHandler withdrawals = new WithdrawHandler(writes, reads, context.signals(), context.work());
        ErasureHandler erasures =
                new ErasureHandler(writes, context.sessions(), reads, context.work(), context.timer());
        bindQueueOperations(queues, queueChanges);
        bindSchedules(new ScheduleHandler(writes, reads, context.work()));
        bindWithdrawals(withdrawals, erasures);
        bindChatOperations(
                new ChatHandler(context.signals(), admission, mapper.chat().confinedIssuers(), isolated),
                new ChatChanges(writes));
        bindSearch(config);
        if (cluster == null) {
            this.admin = null;
        } else {
            OperatorGate gate = new OperatorGate(
                    config, cluster.operators(), cluster.audit(), context.random(), context.observer());
            AdminContext adminContext = new AdminContext(
                    config,
                    context.clock(),
                    context.leadership(),
                    context.format(),
                    context.sessions(),
                    drain,
                    context.work());
            this.admin = new AdminHandler(adminContext, cluster, gate, changes);
            bindClusterOperations(new ClusterHandler(adminContext, cluster, gate), admin);
            bindInspection(admin, queues, tokens);
            bindOperatorChanges(admin, new OperatorChanges(context.batcher(), mapper, config.limits()));
            bindQueueInspection(admin, queueChanges, withdrawals);
            bindErasures(admin, erasures, cluster.purges()::waitingFor);
            bindApplications(
                    admin,
                    new GroupHandler(writes, reads, isolated, context.work()),
                    new BackEndHandler(config, writes, reads));
            bindManagedGroups(admin, new ManagedGroupHandler(config, writes, reads, context.work()), withdrawals);
            bindFeedAndImports(new FeedHandler(config, polls, queries), new ImportHandler(config, writes, reads));
            query(Operations.REQUEST_BACKUP, new BackupRequests(cluster.backups())::request);
            bindMoves(new MoveHandler(config, writes, reads));
            bindWebhooks(admin, new WebhookHandler(context, writes, reads, cluster.webhooks()));
            SettingsHandler notifications = new SettingsHandler(cluster.notifier(), writes, reads, context.work());
            bindNotifications(admin, notifications, new MailHandler(context, cluster.notifier(), notifications, reads));
            bindSignIns(
                    admin, new SignInHandler(context, writes, reads), new SignInLinkHandler(context, writes, reads));
        }
    }

    private void bindPeerOperations(
            SubmitHandler submissions, InboxHandler inbox, AccountHandler accounts, TokenHandler tokens) {
        command(Operations.SUBMIT, (caller, request, call) -> submissions.submit(caller, request));
        afterBarrier(Operations.RECEIVE, (login, request, call) -> inbox.receive(login, request, call.closed()));
        command(Operations.ACKNOWLEDGE, (caller, request, call) -> inbox.acknowledge(caller, request));
        command(Operations.REJECT, (caller, request, call) -> inbox.reject(caller, request));
        afterBarrier(Operations.AWAIT_REPLY, (login, request, call) -> inbox.awaitReply(login, request, call.closed()));
        command(Operations.ACKNOWLEDGE_REPLY, (caller, request, call) -> inbox.acknowledgeReply(caller, request));

        query(Operations.GET_STATUS, PeerQueries::getStatus);
        query(Operations.LIST_PENDING, PeerQueries::listPending);
        query(Operations.GET_HISTORY, TimelineQueries::getHistory);
        query(Operations.LIST_GROUPS, PeerQueries::listGroups);
        query(Operations.LIST_MEMBERS, PeerQueries::listMembers);
        query(
                Operations.LIST_INVITATIONS,
                (caller, view, request) -> PeerQueries.listInvitations(caller, view, isolated, request));
        query(Operations.LIST_BLOCKED, PeerQueries::listBlocked);
        query(
                Operations.GET_PEER_KEYS,
                (caller, view, request) -> PeerQueries.getPeerKeys(caller, view, isolated, request));
        query(Operations.LIST_FORMER_GROUPS, ExportQueries::listFormerGroups);
        query(Operations.LIST_FAILURE_REASONS, ExportQueries::listFailureReasons);
        query(Operations.LIST_INSTANCE_LABELS, ExportQueries::listInstanceLabels);
        query(Operations.LIST_OWN_IMPORTS, ExportQueries::listImports);

        peer(
                Operations.ROTATE_KEY,
                (caller, request, call) -> accounts.rotateKey(caller, call.sessionToken(), request));
        open(Operations.REGISTER, (request, call) -> tokens.register(request, call.remote(), call.proxied()));
        peer(
                Operations.GET_SELF,
                (caller, request, call) -> CompletableFuture.completedFuture(PeerQueries.getSelf(caller)));
        peer(Operations.CREATE_TOKEN, (caller, request, call) -> tokens.create(caller, request));
        query(Operations.LIST_TOKENS, (caller, view, request) -> PeerQueries.listTokens(caller, view));
        peer(Operations.REVOKE_TOKEN, (caller, request, call) -> tokens.revoke(caller, request, false));
        peer(Operations.REVOKE_COMPROMISED_TOKEN, (caller, request, call) -> tokens.revoke(caller, request, true));
    }

    private void bindQueueOperations(QueueHandler queues, QueueAdministration changes) {
        command(Operations.LEASE_JOBS, (caller, request, call) -> queues.lease(caller, request, call.closed()));
        command(Operations.EXTEND_LEASE, (caller, request, call) -> queues.extend(caller, request));
        command(Operations.SETTLE_JOBS, (caller, request, call) -> queues.settle(caller, request));
        query(Operations.GET_QUEUE, queues::getQueue);
        query(Operations.LIST_QUEUES, queues::listQueues);
        query(Operations.LIST_DEAD_LETTERS, queues::listDeadLetters);
        peer(
                Operations.RETRY_DEAD_LETTERS,
                (caller, request, call) -> changes.changeDead(changes.peer(caller), request, false));
        peer(
                Operations.PURGE_DEAD_LETTERS,
                (caller, request, call) -> changes.changeDead(changes.peer(caller), request, true));
        peer(Operations.UPDATE_QUEUE, (caller, request, call) -> changes.update(changes.peer(caller), request));
        query(Operations.LIST_JOBS, queues::listJobs);
        query(Operations.LIST_SCHEDULED_JOBS, queues::listScheduledJobs);
        peer(Operations.PURGE_JOBS, (caller, request, call) -> changes.purge(changes.peer(caller), request));
    }

    private void bindSearch(ServerConfig config) {
        SearchHandler searches = new SearchHandler(
                new SearchHandler.Settings(config.searchEnabled(), isolated),
                reads,
                queries,
                context.searches(),
                context.observer().searches(),
                System::nanoTime);
        afterBarrier(
                Operations.SEARCH_MESSAGES,
                (login, request, call) ->
                        login.guard(searches.search(login.caller().peer(), request, call.closed()::thenRun)));
    }

    private void bindSchedules(ScheduleHandler schedules) {
        query(Operations.LIST_SCHEDULED, schedules::listScheduled);
        query(Operations.LIST_FAILED_SCHEDULES, schedules::listFailed);
        query(Operations.GET_SCHEDULED, schedules::getScheduled);
        peer(Operations.CANCEL_SCHEDULED, (caller, request, call) -> schedules.cancelScheduled(caller, request));
    }

    private void bindWithdrawals(WithdrawHandler withdrawals, ErasureHandler erasures) {
        peer(Operations.CANCEL_MESSAGE, (caller, request, call) -> withdrawals.withdraw(caller, request, false));
        peer(Operations.RETRACT_MESSAGE, (caller, request, call) -> withdrawals.withdraw(caller, request, true));
        peer(Operations.ERASE_SELF, (caller, request, call) -> erasures.eraseSelf(caller, request));
    }

    private void bindChatOperations(ChatHandler chat, ChatChanges changes) {
        query(Operations.LIST_CHANGES, TimelineQueries::listChanges);
        query(Operations.LIST_OWN_REACTIONS, ExportQueries::listReactions);
        command(
                Operations.EDIT_MESSAGE,
                (caller, request, call) -> request.getKeepContentType() && !request.getAbortStream()
                        ? queries.run(
                                        caller.peer(),
                                        view -> KeptContentType.resolve(caller, view, request),
                                        call.closed()::thenRun)
                                .thenCompose(typed -> changes.edit(caller, typed))
                        : changes.edit(caller, request));
        command(Operations.SET_REACTION, (caller, request, call) -> changes.react(caller, request));
        command(Operations.CLEAR_REACTION, (caller, request, call) -> changes.clearReaction(caller, request));
        command(Operations.SET_MUTE, (caller, request, call) -> changes.mute(caller, request));
        command(Operations.SET_FOLLOWING, (caller, request, call) -> changes.follow(caller, request));
        query(Operations.LIST_THREADS, ThreadQueries::list);
        query(Operations.GET_THREAD, ThreadQueries::get);
        query(Operations.LIST_CONVERSATIONS, chat::listConversations);
        query(Operations.GET_PRESENCE, chat::getPresence);
        peer(
                Operations.SEND_TYPING,
                (caller, request, call) -> queries.runOnApplied(
                        caller.peer(),
                        view -> chat.sendTyping(caller, view.seenBy(caller.peer(), isolated), request),
                        call.closed()::thenRun));
        query(Operations.SEARCH_PEERS, chat::searchPeers);
        query(Operations.GET_PROFILE, chat::getProfile);
        query(Operations.GET_PROFILES, chat::getProfiles);
    }

    private void bindClusterOperations(ClusterHandler cluster, AdminHandler admin) {
        open(Operations.GET_LEADER, (request, call) -> cluster.getLeader());
        operator(Operations.GET_ROUTER, cluster::getRouter);
        open(Operations.INTRODUCE, (request, call) -> cluster.introduce(request));
        open(Operations.GET_STATE_HASH, (request, call) -> cluster.getStateHash(request));

        open(Operations.GET_CHALLENGE, (request, call) -> CompletableFuture.completedFuture(admin.challenge()));
        operator(Operations.CHANGE_MEMBERS, admin::changeMembers);
        operator(Operations.TRANSFER_LEADERSHIP, admin::transferLeadership);
        operator(Operations.CREATE_CHECKPOINT, admin::createCheckpoint);
        operator(Operations.DRAIN_SESSIONS, admin::drainSessions);
        operator(Operations.CREATE_INVITE, admin::createInvite);
        operator(Operations.LIST_INVITES, admin::listInvites);
        operator(Operations.REVOKE_INVITE, admin::revokeInvite);
        operator(Operations.LOCK_PEER, admin::lockPeer);
        operator(Operations.FREE_NAME, admin::freeName);
        operator(Operations.ASSIGN_PEER, admin::assignPeer);
    }

    private void bindInspection(AdminHandler admin, QueueHandler queues, TokenHandler tokens) {
        inspect(Operations.LIST_ALL_QUEUES, admin::onLeaderUnaudited, queues::listAllQueues);
        inspect(Operations.LIST_DEAD_JOBS, admin::onLeaderUnaudited, queues::listDeadJobs);
        inspect(
                Operations.LIST_PEERS,
                admin::onLeaderUnaudited,
                new OperatorQueries(context.signals()::unfilteredPresence)::listPeers);
        inspect(Operations.LIST_PEER_PENDING, admin::onLeaderUnaudited, OperatorQueries::listPeerPending);
        inspect(Operations.LIST_PEER_TOKENS, admin::onLeaderUnaudited, OperatorQueries::listPeerTokens);
        inspect(Operations.TRACE_MESSAGE, admin::onLeader, OperatorQueries::traceMessage);
        inspect(Operations.LIST_ANY_JOBS, admin::onLeaderUnaudited, queues::listAnyJobs);
        inspect(Operations.LIST_ANY_SCHEDULED_JOBS, admin::onLeaderUnaudited, queues::listAnyScheduledJobs);
        inspect(Operations.LIST_PEER_SCHEDULES, admin::onLeaderUnaudited, OperatorQueries::listPeerSchedules);
        inspect(Operations.GET_HOLD, admin::onLeaderUnaudited, OperatorQueries::getHold);
        audited(admin, Operations.REVOKE_PEER_TOKEN, tokens::revokeAsOperator);
    }

    private void bindOperatorChanges(AdminHandler admin, OperatorChanges changes) {
        audited(admin, Operations.CANCEL_PEER_SCHEDULE, (name, request) -> changes.cancelSchedule(request));
        audited(admin, Operations.REMOVE_ANY_WEBHOOK, (name, request) -> changes.removeWebhook(request));
        audited(admin, Operations.APPOINT_OWNER, (name, request) -> changes.appointOwner(request));
        audited(admin, Operations.RELEASE_HOLD, (name, request) -> changes.releaseHold());
    }

    private void bindQueueInspection(AdminHandler admin, QueueAdministration changes, WithdrawHandler withdrawals) {
        audited(
                admin,
                Operations.RETRY_DEAD_JOBS,
                (name, request) -> changes.changeDead(QueueAdministration.operator(name), request, false));
        audited(
                admin,
                Operations.PURGE_DEAD_JOBS,
                (name, request) -> changes.changeDead(QueueAdministration.operator(name), request, true));
        audited(
                admin,
                Operations.UPDATE_ANY_QUEUE,
                (name, request) -> changes.update(QueueAdministration.operator(name), request));
        audited(
                admin,
                Operations.PURGE_ANY_JOBS,
                (name, request) -> changes.purge(QueueAdministration.operator(name), request));
        audited(admin, Operations.CANCEL_ANY_JOB, (name, job) -> withdrawals.withdrawAsOperator(name, job, false));
    }

    private void bindErasures(AdminHandler admin, ErasureHandler erasures, Supplier<List<String>> waitingFor) {
        audited(admin, Operations.ERASE_PEER, (name, request) -> erasures.eraseAsOperator(name, request, waitingFor));
        inspect(
                Operations.GET_ERASURE,
                admin::onLeaderUnaudited,
                (view, request) -> ErasureHandler.progress(view, request.getPeer(), waitingFor.get()));
    }

    private void bindApplications(AdminHandler admin, GroupHandler groups, BackEndHandler backEnds) {
        query(Operations.GET_GROUP, groups::getGroup);
        query(Operations.LIST_PUBLIC_GROUPS, groups::listPublicGroups);
        peer(Operations.UPDATE_GROUP, (caller, request, call) -> groups.update(caller, request));
        peer(Operations.PUT_USER, (caller, request, call) -> backEnds.putUser(IssuerCaller.of(caller), request));
        peer(Operations.ERASE_USER, (caller, request, call) -> backEnds.eraseUser(IssuerCaller.of(caller), request));
        query(Operations.GET_USER, (caller, view, request) -> backEnds.getUser(IssuerCaller.of(caller), view, request));
        inspect(Operations.FIND_USERS, admin::onLeaderUnaudited, backEnds::findUsers);
        audited(admin, Operations.PUT_ANY_USER, (name, request) -> backEnds.putUser(IssuerCaller.OPERATOR, request));
        audited(
                admin,
                Operations.ERASE_ANY_USER,
                (name, request) -> backEnds.eraseUser(IssuerCaller.OPERATOR, request));
        audited(admin, Operations.SUSPEND_PEER, (name, request) -> backEnds.suspendAsOperator(request));
        audited(admin, Operations.GRANT_BACK_END, (name, request) -> backEnds.grant(request));
    }

    private void bindManagedGroups(AdminHandler admin, ManagedGroupHandler groups, WithdrawHandler withdrawals) {
        peer(Operations.ADD_MEMBERS, (caller, request, call) -> groups.addMembers(IssuerCaller.of(caller), request));
        peer(Operations.PUT_GROUP, (caller, request, call) -> groups.put(IssuerCaller.of(caller), request));
        query(
                Operations.LIST_MANAGED_GROUPS,
                (caller, view, request) -> groups.list(IssuerCaller.of(caller), view, request));
        query(Operations.LIST_BANS, (caller, view, request) -> groups.bans(IssuerCaller.of(caller), view, request));
        query(
                Operations.LIST_REACTORS,
                (caller, view, request) -> groups.reactors(IssuerCaller.of(caller), view, request));
        audited(admin, Operations.PUT_ANY_GROUP, (name, request) -> groups.put(IssuerCaller.OPERATOR, request));
        inspect(
                Operations.LIST_ANY_MANAGED_GROUPS,
                admin::onLeaderUnaudited,
                (view, request) -> groups.list(IssuerCaller.OPERATOR, view, request));
        inspect(Operations.LIST_ANY_MEMBERS, admin::onLeaderUnaudited, ManagedGroupHandler::membersForOperator);
        audited(admin, Operations.UPDATE_ANY_GROUP, (name, request) -> groups.updateAsOperator(request));
        audited(admin, Operations.CHANGE_ANY_GROUP, (name, request) -> groups.changeAsOperator(request));
        audited(
                admin,
                Operations.RETRACT_ANY_MESSAGE,
                (name, message) -> withdrawals.withdrawAsOperator(name, message, true));
    }

    private void bindFeedAndImports(FeedHandler feed, ImportHandler imports) {
        afterBarrier(Operations.GET_FEED, (login, request, call) -> feed.read(login, request, call.closed()));
        peer(Operations.IMPORT_MESSAGES, (caller, request, call) -> imports.importMessages(caller, request));
        peer(Operations.PUT_IMPORT_MARKS, (caller, request, call) -> imports.putMarks(caller, request));
        query(Operations.GET_IMPORT_MARKS, imports::getMarks);
        peer(Operations.IMPORT_BLOCKS, (caller, request, call) -> imports.importBlocks(caller, request));
        query(Operations.LIST_USER_BLOCKS, imports::listBlocks);
    }

    private void bindMoves(MoveHandler moves) {
        query(Operations.LIST_USERS, moves::listUsers);
        query(Operations.LIST_RESTRICTIONS, moves::listRestrictions);
        peer(Operations.IMPORT_RESTRICTIONS, (caller, request, call) -> moves.importRestrictions(caller, request));
        query(Operations.GET_NAME_SECRETS, moves::getNameSecrets);
        peer(Operations.IMPORT_NAME_SECRETS, (caller, request, call) -> moves.importNameSecrets(caller, request));
    }

    private void bindWebhooks(AdminHandler admin, WebhookHandler webhooks) {
        peer(Operations.SET_WEBHOOK, (caller, request, call) -> webhooks.set(caller, request));
        peer(Operations.GET_WEBHOOK, (caller, request, call) -> webhooks.get(caller, request));
        peer(Operations.ROTATE_WEBHOOK_SECRET, (caller, request, call) -> webhooks.rotate(caller, request));
        peer(Operations.TEST_WEBHOOK, (caller, request, call) -> webhooks.test(caller, request));
        peer(Operations.REMOVE_WEBHOOK, (caller, request, call) -> webhooks.remove(caller, request));
        operator(
                Operations.LIST_WEBHOOKS,
                call -> admin.readAs(call, operator -> webhooks.list(call.request(), operator.readOnly())));
    }

    private void bindNotifications(AdminHandler admin, SettingsHandler settings, MailHandler mail) {
        peer(Operations.GET_NOTIFICATION_SETTINGS, (caller, request, call) -> settings.get(caller));
        peer(Operations.UPDATE_NOTIFICATION_SETTINGS, (caller, request, call) -> settings.update(caller, request));
        peer(Operations.SET_CHANNEL_SUBSCRIPTION, (caller, request, call) -> settings.setChannel(caller, request));
        peer(Operations.SET_PUSH_SUBSCRIPTION, (caller, request, call) -> settings.subscribe(caller, request));
        peer(Operations.TEST_PUSH, (caller, request, call) -> settings.test(caller));
        command(
                Operations.REPORT_ACTIVITY,
                (caller, request, call) -> CompletableFuture.completedFuture(settings.reportActivity(caller, request)));
        peer(Operations.SET_ADDRESS, (caller, request, call) -> mail.setAddress(caller, request));
        open(
                Operations.REQUEST_SIGN_IN_MAIL,
                (request, call) -> CompletableFuture.completedFuture(mail.requestLink(request, call.remote())));
        open(Operations.UNSUBSCRIBE, (request, call) -> mail.unsubscribe(request));
        audited(admin, Operations.MAIL_SIGN_IN_LINK, mail::mailLink);
    }

    private void bindSignIns(AdminHandler admin, SignInHandler signIns, SignInLinkHandler links) {
        open(Operations.LIST_SIGN_IN_METHODS, (request, call) -> CompletableFuture.completedFuture(signIns.methods()));
        open(Operations.PREVIEW_SIGN_IN_LINK, (request, call) -> signIns.preview(request, call.remote()));
        open(Operations.START_SIGN_IN, (request, call) -> signIns.start(request));
        open(Operations.SIGN_IN, (request, call) -> signIns.signIn(request, call.remote()));
        peer(Operations.SIGN_OUT, (caller, request, call) -> signIns.signOut(caller));
        query(Operations.LIST_SIGN_INS, (caller, view, request) -> SignInHandler.list(caller, view));
        peer(Operations.END_SIGN_INS, (caller, request, call) -> signIns.end(caller, request));
        peer(Operations.LINK_DEVICE, (caller, request, call) -> links.linkDevice(caller));
        audited(admin, Operations.CREATE_SIGN_IN_LINKS, links::create);
        inspect(Operations.LIST_SIGN_IN_LINKS, admin::onLeaderUnaudited, SignInLinkHandler::list);
        audited(admin, Operations.REVOKE_SIGN_IN_LINKS, (name, request) -> links.revoke(request));
        inspect(Operations.LIST_PEER_SIGN_INS, admin::onLeaderUnaudited, SignInHandler::listAsOperator);
        audited(admin, Operations.END_PEER_SIGN_INS, (name, request) -> signIns.endAsOperator(request));
    }

    /** Binds a change that an operator makes on the leader. The handler gets the operator's name. */
    private <Q extends Message, R extends Message> void audited(
            AdminHandler admin, Operation<Q, R> operation, BiFunction<String, Q, CompletableFuture<R>> handler) {
        operator(operation, call -> admin.onLeader(call, name -> handler.apply(name, call.request())));
    }

    /** Binds an operation that needs no credential. */
    private <Q extends Message, R extends Message> void open(Operation<Q, R> operation, Handler<Q, R> handler) {
        bind(operation, Access.ANYONE::equals, (request, call) -> {
            requireRole(operation);
            requireFormat(operation);
            return handler.handle(request, call);
        });
    }

    private void requireRole(Operation<?, ?> operation) {
        if (operation.needsLeader(context.leadership())) {
            context.leadership().requireLeading();
        }
    }

    private void requireFormat(Operation<?, ?> operation) {
        if (operation.format() > Formats.BASELINE) {
            UnaryAdmission.requireFormat(context.format(), operation.format());
        }
    }

    /** @param enforced the kinds of access that the handler checks */
    private <Q extends Message, R extends Message> void bind(
            Operation<Q, R> operation, Predicate<Access> enforced, Handler<Q, R> handler) {
        if (!enforced.test(operation.access())) {
            throw new IllegalArgumentException(
                    "the binding of " + operation.method() + " does not enforce " + operation.access());
        }
        Handler<Message, R> untyped = (request, call) -> handler.handle(operation.asRequest(request), call);
        handlers.put(operation.method(), untyped);
    }

    /** Binds an operation for peers. The handler, and the check of the credential, see everything that was acknowledged before the call. */
    private <Q extends Message, R extends Message> void peer(Operation<Q, R> operation, PeerHandler<Q, R> handler) {
        afterBarrier(operation, (login, request, call) -> handler.handle(login.caller(), request, call));
    }

    private <Q extends Message, R extends Message> void afterBarrier(
            Operation<Q, R> operation, LoginHandler<Q, R> handler) {
        authenticated(
                operation,
                (login, request, call) -> reads.awaitReadIndex()
                        .thenComposeAsync(passed -> login.recheck(), context.work())
                        .thenCompose(caller -> handler.handle(login, request, call)));
    }

    /** Binds a frequent change. It takes no read barrier, because the state machine checks the credential in log order. */
    private <Q extends Message, R extends Message> void command(Operation<Q, R> operation, PeerHandler<Q, R> handler) {
        authenticated(operation, (login, request, call) -> handler.handle(login.caller(), request, call));
    }

    private <Q extends Message, R extends Message> void authenticated(
            Operation<Q, R> operation, LoginHandler<Q, R> handler) {
        bind(operation, Access::isForPeers, (request, call) -> {
            requireRole(operation);
            return authenticate(call).thenCompose(login -> {
                Principal caller = login.caller();
                call.onAuthenticated().accept(caller.peer());
                operation.access().require(caller);
                requireFormat(operation);
                return whileOnline(caller.peer(), () -> handler.handle(login, request, call));
            });
        });
    }

    /** Runs a call, and counts the peer as online while it is in progress. */
    private <R> CompletableFuture<R> whileOnline(String peer, Supplier<CompletableFuture<R>> call) {
        context.signals().connected(peer);
        try {
            return call.get()
                    .whenComplete((response, failure) -> context.signals().disconnected(peer));
        } catch (RuntimeException e) {
            context.signals().disconnected(peer);
            throw e;
        }
    }

    private CompletableFuture<Authenticator.Login> authenticate(CallContext call) {
        return authenticator.authenticate(
                new Authenticator.Credentials(call.sessionToken(), call.bearerToken(), call.remote()));
    }

    /** Binds a linearizable read for peers. The credential must still be valid after the read, whose result may also be an error. */
    private <Q extends Message, R extends Message> void query(Operation<Q, R> operation, Query<Q, R> query) {
        authenticated(
                operation,
                (login, request, call) -> login.guard(queries.run(
                        login.caller().peer(),
                        view -> query.read(
                                login.caller(), view.seenBy(login.caller().peer(), isolated), request),
                        call.closed()::thenRun)));
    }

    /** Binds an operation whose handler passes the {@link OperatorGate}. */
    private <Q extends Message, R extends Message> void operator(
            Operation<Q, R> operation, Function<OperatorCall<Q>, CompletableFuture<R>> handler) {
        bind(
                operation,
                Access.OPERATOR::equals,
                (request, call) -> handler.apply(operatorCall(operation.method(), request, call)));
    }

    /** Binds a linearizable read for operators. Each operator has the query limits of a peer, under a name that no peer can have. */
    private <Q extends Message, R extends Message> void inspect(
            Operation<Q, R> operation, OperatorAdmission<R> admission, BiFunction<StateView, Q, R> query) {
        bind(
                operation,
                Access.OPERATOR::equals,
                (request, call) -> admission.admit(
                        operatorCall(operation.method(), request, call),
                        operator -> queries.run(
                                "~operator " + operator, view -> query.apply(view, request), call.closed()::thenRun)));
    }

    private static <Q extends Message> OperatorCall<Q> operatorCall(String method, Q request, CallContext call) {
        return new OperatorCall<>(
                method,
                request,
                call.operatorProof(),
                call.bearerToken(),
                call.channelBinding(),
                String.valueOf(call.remote()),
                call.proxied(),
                call.relayedBy(),
                call.localOperator(),
                Operations.named(method)
                        .filter(operation -> operation.is(Operation.Trait.READ_ONLY))
                        .isPresent(),
                Operations.named(method).map(Operation::format).orElse(Formats.BASELINE));
    }

    @Override
    public <Q extends Message, R extends Message> CompletableFuture<R> call(
            Operation<Q, R> operation, Q request, CallContext caller) {
        Handler<Message, ? extends Message> handler = handlers.get(operation.method());
        if (handler == null) {
            return unbound(operation.method());
        }
        return requests.track(operation, () -> {
            requireFormatOfFields(request);
            return handler.handle(request, caller).thenApply(operation::asResponse);
        });
    }

    /**
     * Passes a call through this router's operator gate before it is relayed, which redeems its challenge.
     *
     * @return the context to relay. It has no proof if this router did not verify one.
     */
    public CompletableFuture<CallContext> admitForRelay(String method, Message request, CallContext caller) {
        return admin == null
                ? unbound(method)
                : admin.admitForRelay(operatorCall(method, request, caller)).thenApply(admission -> switch (admission) {
                    case VERIFIED -> caller;
                    case UNVERIFIED -> caller.withoutOperatorProof();
                    case LOCAL_OPERATOR -> caller.asLocalOperator();
                });
    }

    /** Throws {@code UPGRADE_PENDING} if the request has a field that the cluster format cannot carry yet. */
    public void requireFormatOfFields(Message request) {
        if (context.format().inForce() < Formats.NEWEST) {
            UnaryAdmission.requireFormat(context.format(), RequestFormats.neededByCluster(request));
        }
    }

    public SessionDrain drain() {
        return drain;
    }

    /** Returns the observer for the commands of other routers' clients. */
    public RemoteActivity remoteActivity() {
        return new RemoteActivity(context, workers);
    }

    @Override
    public OpenRequests requests() {
        return requests;
    }

    @Override
    public SessionCallbacks openSession(SessionTransport transport) {
        return new PeerStream(context, mapper, jwts, transport);
    }

    @Override
    public CompletableFuture<Void> backup(BackupRequest request, CallContext caller, BackupStream.Sink sink) {
        return admin == null
                ? unbound(BackupApi.METHOD)
                : admin.backup(operatorCall(BackupApi.METHOD, request, caller), sink);
    }

    private static <R> CompletableFuture<R> unbound(String method) {
        return CompletableFuture.failedFuture(
                new RouterException(ErrorCode.INTERNAL, "this router has no handler for " + method, ""));
    }
}
