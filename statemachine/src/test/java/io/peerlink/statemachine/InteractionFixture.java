package io.peerlink.statemachine;

import static io.peerlink.statemachine.Commands.send;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.IssuerRules;
import io.peerlink.log.v1.QueueCommand;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.Schedule;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.ReadSnapshot;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The state for {@link InteractionTest}. The sender alice uses a token, bob receives and works, and carol owns the groups. The group "team" and
 * the queue "jobs" hold messages. The group "plan" holds none, so its name can be freed. alice, bob and the suspended dave are
 * users of the issuer "shop", whose back end api manages the groups "order" and "past". The channel "hall" is carol's, and the back end manages the
 * room for two "deal".
 */
final class InteractionFixture {
    private static final long TOKEN_MS = 10_000;
    private static final long TTL_MS = 20_000;
    private static final long DUE_MS = 30_000;
    private static final long FOREVER_MS = 1_000_000;
    private static final String DIRECT = "alice~bob";
    private static final List<String> SEARCHED = List.of(DIRECT, "team", "hall", "past");
    private static final String GONE = "gone";
    private static final List<String> GROUPS = List.of("team", "plan", "jobs", "hall");

    enum Event {
        NONE,
        TOKEN_ROTATED,
        TOKEN_EXPIRED,
        TOKEN_COMPROMISED,
        TOKEN_REVOKED,
        NAME_LOCKED,
        NAME_ASSIGNED,
        NAME_FREED,
        SENDER_LEAVES,
        SENDER_BANNED,
        RECIPIENT_LEAVES,
        RECIPIENT_BANNED,
        SENDER_BLOCKED,
        GROUP_DELETED,
        /** The queue is deleted without it. */
        HISTORY_DELETED,
        CANCELLED,
        RETRACTED,
        EXPIRED,
        TRIMMED,
        QUEUE_PURGED,
        SENDER_ERASED,
        RECIPIENT_ERASED,
        SENDER_SUSPENDED,
        /** After a suspension. */
        SENDER_RESTORED,
        RECIPIENT_SUSPENDED,
        GRANT_ENDED,
        BACK_END_ERASED
    }

    /** In the order of inspection, because the later inspections change the state. */
    enum Subject {
        MESSAGE,
        GROUP_MESSAGE,
        /** A wait for the reply to the direct message. The edge ends the waits of a revoked credential. */
        OPEN_WAIT,
        JOB,
        /** carol's job, which has the key of alice's waiting job. */
        ORDER_KEY,
        LEASE,
        DEAD_LETTER,
        REASON,
        /** Of alice's old group message, as is the next. */
        EDIT,
        /** By bob, as are the three below. */
        REACTION,
        /** To the pending direct message. */
        DIRECT_REACTION,
        MUTE,
        GROUP_MUTE,
        WEBHOOK,
        INVITATION,
        ROLE,
        /** The number of members and of owners among them. */
        MANAGED_GROUP,
        /** alice's pending message in it. */
        MANAGED_MESSAGE,
        BACK_END_MESSAGE,
        /** The back end's role in it. */
        MANAGER,
        SUSPENSION,
        /** alice's, in the group "past". */
        IMPORTED_MESSAGE,
        /** The groups that the feed lists after a cursor from before the event. */
        FEED_CURSOR,
        /** How many messages bob's cursor from before the event finds in the direct conversation, "team", "hall" and "past". */
        SEARCH_CURSOR,
        /** alice's reply to carol's message in the channel. It mentions bob. */
        CHANNEL_MESSAGE,
        /** bob's. The edge ends the sessions of a revoked credential. */
        WATCH,
        MENTION,
        /** Its place in the thread. */
        REPLY,
        /** bob's, in the list of his threads. */
        FOLLOW,
        /** alice's next send. */
        PAIR_SEND,
        /** alice wrote it in the group "plan". */
        TOPIC,
        /** alice's next change of the room that she created under manage-rooms. The events on groups leave that room alone. */
        OWN_ROOM,
        /** Whether the leader would use the subscription of alice's sign-in. */
        PUSH,
        /** Likewise for her email address. */
        ADDRESS,
        /** The next call with alice's sign-in. */
        SIGN_IN,
        /** The result of redeeming an operator's link for alice. */
        SIGN_IN_LINK,
        /** The state once the schedule is due, as for the next two. */
        SCHEDULE,
        GROUP_SCHEDULE,
        SCHEDULED_JOB,
        BACK_END_SCHEDULE,
        /** The result of repeating the request that created the direct schedule. */
        IDEMPOTENCY_KEY,
        /** Whether bob, who has a copy of a group message, gets a notice when its sender is erased. */
        NOTICE
    }

    private final Scenario scenario;
    private final FeedView.Position cursor;
    private final List<SearchView.Position> searchCursor;
    private String storedText = "";
    private int effectsBeforeEvent;
    private final List<Effect> effects = new ArrayList<>();

    InteractionFixture(Scenario scenario) {
        this.scenario = scenario.users("shop", "alice", "bob").peers("carol", "api");
        Caller token = TokenCommands.byToken("alice", "token");
        apply(
                scenario.next(
                        "carol",
                        Commands.createGroup("team"),
                        Commands.createGroup("plan"),
                        RoomCommands.createChannel("hall"),
                        QueueCommands.create("jobs", 3, FOREVER_MS, 0),
                        Commands.invite("jobs", "alice"),
                        Commands.invite("jobs", "bob")),
                inGroups("alice", Commands::joinGroup),
                scenario.next(
                        "bob", Commands.joinGroup("team"), Commands.joinGroup("jobs"), Commands.joinGroup("hall")),
                scenario.next("carol", Commands.setRole("plan", "alice", Role.ROLE_ADMIN, false)),
                TokenCommands.createToken(TokenCommands.byKey("alice"), "token", 7, TOKEN_MS),
                OutboxCommands.setWebhook(token),
                TokenCommands.submit(token, Commands.invite("plan", "bob")),
                keyedSchedule(token),
                TokenCommands.submit(token, later("plan")),
                TokenCommands.submit(token, later("jobs")));
        Stream.of("bob", "team", "jobs", "jobs")
                .forEach(to -> apply(TokenCommands.submit(token, send(to, "old", TTL_MS))));
        apply(
                scenario.next("bob", OutboxCommands.reject(1, "secret")),
                QueueCommands.lease("bob", "jobs", 1, 2),
                QueueCommands.settle(
                        "bob",
                        "jobs",
                        1,
                        QueueCommands.result(QueueCommand.Action.REJECT, 1, 1).setReason("secret")));
        Stream.of("bob", "carol").forEach(scenario::confirmAll);
        Stream.of("bob", "team", "jobs").forEach(to -> apply(TokenCommands.submit(token, send(to, "pending", TTL_MS))));
        apply(
                TokenCommands.submit(token, QueueCommands.ordered(send("jobs", "first", TTL_MS), "key")),
                scenario.next("carol", QueueCommands.ordered(send("jobs", "second", FOREVER_MS), "key")));
        apply(
                ChatCommands.edit("alice", "team", 1, "amended"),
                ChatCommands.react("bob", "team", 1, "applause"),
                ChatCommands.react("bob", DIRECT, 2, "thanks"),
                ChatCommands.mute("bob", DIRECT, FOREVER_MS),
                ChatCommands.mute("bob", "team", FOREVER_MS));
        apply(
                BackEndCommands.grant("api", "shop"),
                BackEndCommands.putGroup("api", "shop", "order", "alice", "bob"),
                BackEndCommands.suspend("api", "shop", "dave", true),
                scenario.next("api", send("order", "shipped", FOREVER_MS), later("order")),
                TokenCommands.submit(token, send("order", "pending", TTL_MS)));
        apply(
                BackEndCommands.putSharedGroup("api", "shop", "past"),
                BackEndCommands.importMessages(
                        "api", "shop", "past", 0, BackEndCommands.imported("alice", 1, "historic")),
                BackEndCommands.putGroup("api", "shop", "past", "alice", "bob"));
        apply(
                RoomCommands.putPair("api", "shop", "deal", "alice", "bob"),
                scenario.next("carol", RoomCommands.post("hall")),
                TokenCommands.submit(token, RoomCommands.labeled(send("hall", "broadcast", TTL_MS), 1, "bob")));
        scenario.issuers = List.of(
                IssuerRules.newBuilder().setIssuer("shop").setManagesRooms(true).build());
        apply(
                TokenCommands.submit(token, RoomCommands.asUser(RoomCommands.setTopic("plan", "agenda"))),
                TokenCommands.submit(token, RoomCommands.asUser(Commands.createGroup("salon"))));
        apply(
                SignInCommands.throughProvider("alice", "sub", "laptop", "Alice"),
                SignInCommands.link("alice", "link", 1),
                ContactCommands.subscribe(TokenCommands.byToken("alice", "laptop"), "https://push.invalid/"),
                ContactCommands.setAddress(TokenCommands.byToken("alice", "laptop"), "alice@example.com"));
        cursor = scenario.view().feed().now("shop");
        searchCursor = scenario.view().search().start("bob", SEARCHED);
    }

    Map<Subject, String> resultsAfter(Event event) {
        effectsBeforeEvent = effects.size();
        commandsOf(event).forEach(this::apply);
        tick();
        // The first tick can schedule the cleanup of reactions.
        tick();
        storedText = scenario.stored(InteractionFixture::dump);
        Map<Subject, String> results = new EnumMap<>(Subject.class);
        for (Subject subject : Subject.values()) {
            assertCountsMatchLists();
            results.put(subject, inspect(subject));
        }
        return results;
    }

    private Stream<Command> commandsOf(Event event) {
        Command.Builder revoke = TokenCommands.revoke(TokenCommands.byKey("alice"), "token").toBuilder();
        return switch (event) {
            case NONE -> Stream.of();
            case TOKEN_ROTATED -> Stream.of(revoke.build());
            case TOKEN_COMPROMISED -> {
                revoke.getRevokeTokenBuilder().setCompromised(true);
                yield Stream.of(revoke.build());
            }
            case TOKEN_REVOKED -> Stream.of(TokenCommands.revokeByOperator("alice", "token"));
            case TOKEN_EXPIRED, EXPIRED -> {
                scenario.timeMs += event == Event.EXPIRED ? TTL_MS : TOKEN_MS;
                yield Stream.of();
            }
            case NAME_LOCKED -> Stream.of(Commands.lock("alice", "code", FOREVER_MS));
            case NAME_ASSIGNED -> Stream.of(BackEndCommands.assign("alice", "other"));
            case NAME_FREED ->
                Stream.of(
                        scenario.next("carol", Commands.delete("plan")),
                        Commands.freeName("plan"),
                        Commands.register("plan", Commands.key("plan")));
            case SENDER_LEAVES -> inAllGroups("alice", "alice", Commands::leaveGroup);
            case SENDER_BANNED -> inAllGroups("carol", "api", group -> Commands.remove(group, "alice", true));
            case RECIPIENT_LEAVES -> inAllGroups("bob", "bob", Commands::leaveGroup);
            case RECIPIENT_BANNED -> inAllGroups("carol", "api", group -> Commands.remove(group, "bob", true));
            case SENDER_BLOCKED -> Stream.of(scenario.next("bob", Commands.setBlocked("alice", true)));
            case GROUP_DELETED -> inAllGroups("carol", "api", Commands::delete);
            case HISTORY_DELETED ->
                inAllGroups(
                        "carol",
                        "api",
                        group -> group.equals("jobs") ? Commands.delete(group) : Commands.deleteWithHistory(group));
            case CANCELLED ->
                Stream.concat(
                        withdrawals(false),
                        Stream.of(1, 2, 3).map(id -> OutboxCommands.cancelSchedule("alice", "", id)));
            case RETRACTED ->
                Stream.concat(
                        withdrawals(true),
                        Stream.of(
                                OutboxCommands.retract("carol", "team", 1),
                                OutboxCommands.retract("alice", "past", 1),
                                OutboxCommands.retract("alice", "hall", 2)));
            case TRIMMED -> {
                scenario.sweep(0);
                assertThat(scenario.history("bob", "team")).containsExactly("pending");
                yield Stream.of();
            }
            case QUEUE_PURGED ->
                Stream.of(
                        QueueCommands.purgeScheduled("carol", "jobs", 0),
                        QueueCommands.purgeWaiting("carol", "jobs", 0));
            case SENDER_ERASED -> Stream.of(OutboxCommands.eraseSelf("alice"));
            case RECIPIENT_ERASED -> Stream.of(OutboxCommands.eraseSelf("bob"));
            case SENDER_SUSPENDED -> Stream.of(BackEndCommands.suspend("api", "shop", "alice", true));
            case SENDER_RESTORED ->
                Stream.of(true, false).map(state -> BackEndCommands.suspend("api", "shop", "alice", state));
            case RECIPIENT_SUSPENDED -> Stream.of(BackEndCommands.suspend("api", "shop", "bob", true));
            case GRANT_ENDED -> Stream.of(BackEndCommands.grant("api", ""));
            case BACK_END_ERASED -> Stream.of(OutboxCommands.eraseSelf("api"));
        };
    }

    private String inspect(Subject subject) {
        StateView view = scenario.view();
        return switch (subject) {
            case MESSAGE -> stateAtBob(DIRECT);
            case GROUP_MESSAGE -> stateAtBob("team");
            case OPEN_WAIT -> effects.contains(new Effect.RequestsAnswered(DIRECT, 2, 2)) ? "ends" : "waits";
            case DEAD_LETTER -> job(1);
            case LEASE -> job(2);
            case JOB -> job(3);
            case ORDER_KEY -> job(5);
            case REASON -> stored("secret");
            case EDIT -> stored("amended");
            case REACTION -> stored("applause");
            case DIRECT_REACTION -> stored("thanks");
            case MUTE -> mute(DIRECT);
            case GROUP_MUTE -> mute("team");
            case WEBHOOK ->
                view.webhooks()
                        .webhook("alice")
                        .map(webhook -> webhook.paused() ? "paused" : "active")
                        .orElse(GONE);
            case INVITATION -> view.invitationsOf("bob", Set.of(), "", 10).isEmpty() ? GONE : "open";
            case ROLE -> role("alice", "plan");
            case MANAGER -> role("api", "order");
            case MANAGED_GROUP -> managedGroup();
            case MANAGED_MESSAGE -> stateAtBob("order");
            case BACK_END_MESSAGE -> stored("shipped");
            case IMPORTED_MESSAGE ->
                storedText.contains("historic")
                                && view.history("api", "past", 0, 1)
                                        .filter(page -> !page.messages().isEmpty())
                                        .isEmpty()
                        ? "hidden"
                        : stored("historic");
            case FEED_CURSOR ->
                view.feed().read("shop", cursor, 10).orElseThrow().entries().stream()
                        .map(FeedView.Entry::group)
                        .filter(group -> !group.equals("deal") && !group.equals("salon"))
                        .sorted()
                        .reduce((first, second) -> first + "," + second)
                        .orElse("none");
            case SEARCH_CURSOR -> searchHits();
            case CHANNEL_MESSAGE ->
                storedText.contains("broadcast")
                                && scenario.history("carol", "hall").isEmpty()
                        ? "hidden"
                        : stored("broadcast");
            case WATCH -> watch();
            case MENTION -> mention();
            case FOLLOW ->
                RoomCommands.followed(scenario, "bob", 10).stream()
                        .map(thread -> thread.unread().count() > 0 ? "unread" : "listed")
                        .findFirst()
                        .orElse(GONE);
            case REPLY ->
                RoomCommands.page(scenario, "carol", "hall", TimelineView.Filter.thread(1)).messages().stream()
                        .map(reply -> reply.content().retracted() ? "retracted" : "stored")
                        .findFirst()
                        .orElse(GONE);
            case PAIR_SEND ->
                scenario.one(TokenCommands.submit(TokenCommands.byKey("alice"), RoomCommands.post("deal")))
                                        instanceof Outcome.Executed executed
                                && executed.result() instanceof Outcome.RequestResult.Sent
                        ? "SENT"
                        : "refused";
            case TOPIC -> stored("agenda");
            case OWN_ROOM -> ownRoom();
            case PUSH -> reach(contact -> !contact.devices().isEmpty());
            case ADDRESS -> reach(contact -> !contact.settings().getAddress().isEmpty());
            case SIGN_IN ->
                worksOrRefusal(SignInCommands.linkDevice(TokenCommands.byToken("alice", "laptop"), "phone"));
            case SIGN_IN_LINK -> worksOrRefusal(SignInCommands.redeem("alice", "link", "alice", "desktop"));
            case SUSPENSION -> view.jwtOwner("dave").orElseThrow().suspended() ? "holds" : GONE;
            case BACK_END_SCHEDULE ->
                view.schedules()
                        .schedule("api", 1)
                        .map(schedule -> schedule.state().name())
                        .orElse(GONE);
            case SCHEDULE -> {
                scenario.timeMs = DUE_MS;
                tick();
                yield schedule(1);
            }
            case GROUP_SCHEDULE -> schedule(2);
            case SCHEDULED_JOB -> schedule(3);
            case IDEMPOTENCY_KEY ->
                scenario.one(keyedSchedule(TokenCommands.byKey("alice"))) instanceof Outcome.Executed repeated
                        ? ((Outcome.RequestResult.Scheduled) repeated.result())
                                .state()
                                .name()
                        : "refused";
            case NOTICE -> noticeOfErasure();
        };
    }

    private String worksOrRefusal(Command command) {
        return scenario.one(command) instanceof Outcome.Refused refused
                ? refused.rejection().name()
                : "works";
    }

    private String searchHits() {
        List<StateView.MessagesView> hits = Searches.finish(scenario.view(), "bob", searchCursor, "", Searches.AMPLE);
        List<String> counts = new ArrayList<>();
        for (String conversation : SEARCHED) {
            List<StateView.MessagesView> shown = scenario.view().history("bob", conversation, 0, 10).stream()
                    .flatMap(page -> page.messages().stream())
                    .filter(message -> !message.retracted())
                    .toList();
            assertThat(hits)
                    .filteredOn(hit -> hit.conversation().equals(conversation))
                    .containsExactlyInAnyOrderElementsOf(shown);
            counts.add(Integer.toString(shown.size()));
        }
        return String.join("/", counts);
    }

    private String role(String peer, String group) {
        return scenario.view()
                .groups()
                .group(peer, group)
                .flatMap(GroupView.Group::membership)
                .map(member -> member.role().name())
                .orElse(GONE);
    }

    private String ownRoom() {
        assertThat(scenario.view().groups().group("", "salon")).isPresent();
        Request change = RoomCommands.asUser(RoomCommands.setTopic("salon", "new"));
        return scenario.one(TokenCommands.submit(TokenCommands.byKey("alice"), change))
                                instanceof Outcome.Executed executed
                        && executed.result() instanceof Outcome.RequestResult.Done
                ? "runs"
                : "refused";
    }

    private String watch() {
        if (scenario.view().channels().hasMember("hall", "bob")) {
            return "holds";
        }
        assertThat(effects.subList(effectsBeforeEvent, effects.size()))
                .contains(new Effect.GroupChanged("hall", "bob", false));
        return "ends";
    }

    private String mention() {
        if (RoomCommands.listed(scenario, "bob", "hall")
                .filter(hall -> hall.unreadMentions() == 1)
                .isPresent()) {
            return "unread";
        }
        boolean shown = RoomCommands.page(scenario, "carol", "hall", TimelineView.Filter.ALL).messages().stream()
                .anyMatch(message -> message.content().labels().mentions().contains("bob"));
        return shown ? "stored" : GONE;
    }

    private String managedGroup() {
        List<StateView.MemberView> members =
                scenario.view().members("order", "", 10).orElse(List.of());
        for (String user : List.of("alice", "bob")) {
            assertThat(scenario
                            .view()
                            .chat()
                            .conversations(user, ChatView.ListPosition.START, 10)
                            .orElseThrow()
                            .conversations()
                            .stream()
                            .anyMatch(listed -> listed.id().equals("order")))
                    .isEqualTo(scenario.view().groupsOf(user, "", 10).contains("order"))
                    .isEqualTo(scenario.view().isMember("order", user));
        }
        return scenario.view().groups().managedGroups("", "shop", "", "", 10).stream()
                .filter(group -> !group.pair() && !group.name().equals("salon"))
                .map(group -> group.members() + "/"
                        + members.stream()
                                .filter(member -> member.role() == StateView.GroupRole.OWNER)
                                .count())
                .findFirst()
                .orElse(GONE);
    }

    private String stored(String text) {
        return storedText.contains(text) ? "stored" : GONE;
    }

    private String mute(String conversation) {
        return storedText.contains(ColumnFamily.MUTES + " bob\0" + conversation) ? "muted" : GONE;
    }

    /** Returns every row, after its table's name. */
    private static String dump(ReadSnapshot rows) {
        StringBuilder text = new StringBuilder();
        for (ColumnFamily family : ColumnFamily.values()) {
            rows.scanRaw(family, new byte[0], (key, value) -> {
                text.append(family)
                        .append(' ')
                        .append(new String(key, StandardCharsets.ISO_8859_1))
                        .append(new String(value, StandardCharsets.ISO_8859_1));
                return true;
            });
        }
        return text.toString();
    }

    private String noticeOfErasure() {
        apply(OutboxCommands.eraseByOperator("alice", false));
        tick();
        // A credential that may only send acknowledges as much as it can.
        apply(Commands.advanceReceipts(
                "bob", scenario.view().inboxState("bob").orElseThrow().head()));
        return scenario.inbox("bob").stream()
                        .anyMatch(entry -> entry instanceof StateView.InboxEntry.NoticeEntry notice
                                && notice.conversation().equals("team")
                                && notice.notice() instanceof StateView.Notice.Retracted range
                                && range.fromSequence() == 1)
                ? "told"
                : GONE;
    }

    private String stateAtBob(String conversation) {
        return scenario.view()
                .trace(conversation, 2, false, "", 1)
                .map(status -> status.recipients().get(0))
                .or(() -> scenario.view().erasures().erasedRecipient("alice", conversation, 2))
                .map(recipient -> recipient.state().name())
                .orElse(GONE);
    }

    private String job(long sequence) {
        QueueView.Job job = scenario.view()
                .trace("jobs", sequence, false, "", 1)
                .flatMap(StateView.MessageStatus::job)
                .orElseThrow();
        return job.cancelRequested() ? "aborting" : job.state().name();
    }

    private String schedule(long id) {
        String state = scenario.view()
                .schedules()
                .schedule("alice", id)
                .map(schedule -> schedule.state().name())
                .orElse(GONE);
        assertThat(scenario.view().schedules().failedSchedules("alice", "", ByteString.EMPTY, 10).schedules().stream()
                        .anyMatch(listed -> listed.id() == id))
                .as("listed as failed")
                .isEqualTo(state.equals("FAILED"));
        return state;
    }

    private void assertCountsMatchLists() {
        QueueView queues = scenario.view().queues();
        queues.summary("jobs").ifPresent(queue -> {
            ToLongFunction<QueueView.State> listed =
                    state -> queues.list("jobs", state, 0, 10).jobs().size();
            assertThat(queue.counts())
                    .isEqualTo(new QueueView.Counts(
                            listed.applyAsLong(QueueView.State.READY),
                            listed.applyAsLong(QueueView.State.DELAYED),
                            listed.applyAsLong(QueueView.State.LEASED),
                            queues.deadLetters("jobs", 0, 10).letters().size()));
            assertThat(scenario.view()
                            .schedules()
                            .scheduledJobs("jobs", ByteString.EMPTY, 10)
                            .schedules())
                    .hasSize((int) queue.scheduled())
                    .isEqualTo(scenario.view()
                            .schedules()
                            .schedules("alice", "jobs", ByteString.EMPTY, 10)
                            .schedules());
        });
    }

    private static Stream<Command> withdrawals(boolean retract) {
        return Stream.concat(
                        Stream.of(DIRECT, "team", "order")
                                .map(conversation -> OutboxCommands.withdrawal("alice", conversation, 2)),
                        Stream.of(1, 2, 3, 4).map(job -> OutboxCommands.withdrawal("alice", "jobs", job)))
                .map(withdrawal -> OutboxCommands.command(withdrawal.setRetract(retract)));
    }

    private static Request later(String to) {
        return OutboxCommands.scheduled(
                send(to, "later", FOREVER_MS), Schedule.newBuilder().setAtMs(DUE_MS));
    }

    private static Command keyedSchedule(Caller caller) {
        return TokenCommands.submitOnce(caller, "bob", 1, "later", later("bob"));
    }

    private Command inGroups(String peer, Function<String, Request> request) {
        return scenario.next(peer, GROUPS.stream().map(request).toArray(Request[]::new));
    }

    private Stream<Command> inAllGroups(String peer, String inManagedGroup, Function<String, Request> request) {
        return Stream.of(
                inGroups(peer, request),
                scenario.next(inManagedGroup, request.apply("order"), request.apply("past"), request.apply("deal")));
    }

    private void tick() {
        apply(Commands.tick(FOREVER_MS, FOREVER_MS, 10_000));
    }

    /** Applies commands that must succeed. */
    private void apply(Command... commands) {
        ApplyResult result = scenario.apply(commands);
        assertThat(result.outcomes().toString()).doesNotContain("Refused");
        effects.addAll(result.effects());
    }

    private String reach(Predicate<ContactView.Contact> exists) {
        ContactView.Contact contact = scenario.view().contacts().of("alice", scenario.timeMs);
        if (!exists.test(contact)) {
            return GONE;
        }
        return contact.issuer().isEmpty() ? "paused" : "used";
    }
}
