package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.CreateGroup;
import io.peerlink.log.v1.OperatorCommand;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.Withdraw;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Outcome.RequestResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the groups that an issuer's back end manages from outside. */
@ExtendWith(ScenarioExtension.class)
final class ManagedGroupTest {
    private static final long TTL_MS = 1_000_000;

    private final Scenario scenario;

    ManagedGroupTest(Scenario scenario) {
        this.scenario = scenario.users("shop", "buyer", "seller")
                .users("blog", "reader")
                .peers("api", "rival");
        scenario.apply(BackEndCommands.grant("api", "shop"), BackEndCommands.grant("rival", "blog"));
        put("order", "buyer", "seller");
    }

    private Outcome put(String group, String... members) {
        return scenario.one(BackEndCommands.putGroup("api", "shop", group, members));
    }

    private RequestResult send(String from, String to, String text) {
        return scenario.executeOne(from, Commands.send(to, text, TTL_MS));
    }

    private static Outcome result(boolean created, int added, Map<String, Rejection> skipped) {
        return new Outcome.GroupPut(created, new Outcome.MembersAdded(added, new TreeMap<>(skipped)));
    }

    @Test
    void aRepeatAddsMembersAndKeepsTheSettings() {
        CreateGroup.Builder group = CreateGroup.newBuilder().setGroup("ticket");

        assertThat(scenario.one(BackEndCommands.putGroup("api", "shop", group.setTitle("first"), 0, "buyer", "reader")))
                .isEqualTo(result(true, 1, Map.of("reader", Rejection.UNKNOWN_NAME)));
        scenario.execute("seller", Commands.setBlocked("api", true));
        assertThat(scenario.one(
                        BackEndCommands.putGroup("api", "shop", group.setTitle("second"), 0, "buyer", "seller")))
                .isEqualTo(result(false, 1, Map.of()));

        assertThat(scenario.view().groups().group("buyer", "ticket").orElseThrow())
                .extracting("title", "managedBy", "isPrivate", "members")
                .containsExactly("first", "shop", true, 2);
    }

    @Test
    void noOtherNameBecomesManaged() {
        scenario.execute("api", Commands.createGroup("plain"), Commands.delete("order"));
        scenario.one(BackEndCommands.putGroup("rival", "blog", "post"));

        assertThat(Stream.of("plain", "order", "post", "buyer").map(this::put))
                .containsOnly(new Outcome.Refused(Rejection.NAME_TAKEN));
        assertThat(scenario.one(BackEndCommands.putGroup("rival", "shop", "new")))
                .isEqualTo(new Outcome.Refused(Rejection.NOT_A_BACK_END));
    }

    @Test
    void theBackEndReadsSendsAndModeratesButIsNoRecipient() {
        assertThat(send("buyer", "order", "hello")).extracting("recipients").isEqualTo(1);
        assertThat(send("api", "order", "shipped")).extracting("recipients").isEqualTo(2);
        scenario.apply(
                ChatCommands.edit("buyer", "order", 1, "call me"), ChatCommands.react("seller", "order", 2, "rude"));

        assertThat(scenario.inbox("api")).isEmpty();
        assertThat(scenario.history("api", "order")).containsExactly("call me", "shipped");
        assertThat(scenario.view()
                        .status("api", "order", 1, false, "", 10)
                        .orElseThrow()
                        .recipients())
                .extracting("peer")
                .containsExactly("seller");
        assertThat(scenario.apply(
                                OutboxCommands.retract("api", "order", 1),
                                ChatCommands.clearReaction("api", "order", 2, "rude", ""),
                                ChatCommands.edit("api", "order", 2, "delivered"))
                        .outcomes()
                        .toString())
                .doesNotContain("Refused");
        assertThat(scenario.history("seller", "order")).containsExactly("(retracted)", "delivered");
        assertThat(scenario.tablesWith("rude")).isEmpty();
        assertThat(scenario.view().history("rival", "order", 0, 10)).isEmpty();
        assertThat(send("rival", "order", "spam")).isEqualTo(Scenario.refused(Rejection.NOT_A_MEMBER));
    }

    @Test
    void theRightsMoveWithTheGrantEvenWithinAnEntry() {
        List<Outcome> outcomes = scenario.apply(
                        scenario.next("api", Commands.send("order", "before", TTL_MS)),
                        BackEndCommands.grant("api", ""),
                        scenario.next("api", Commands.send("order", "after", TTL_MS)),
                        BackEndCommands.grant("rival", "shop"))
                .outcomes();

        assertThat(Scenario.results(outcomes.get(2))).containsExactly(Scenario.refused(Rejection.NOT_A_MEMBER));
        assertThat(scenario.view().history("api", "order", 0, 10)).isEmpty();
        assertThat(scenario.history("rival", "order")).containsExactly("before");
    }

    @Test
    void theGroupOutlivesItsOwnersAndMembers() {
        assertThat(scenario.executeOne("api", Commands.setRole("order", "seller", Role.ROLE_OWNER, true)))
                .isEqualTo(Scenario.refused(Rejection.GRANT_NOT_TRANSFERABLE));
        scenario.execute("api", Commands.setRole("order", "seller", Role.ROLE_OWNER, false));
        scenario.one(OutboxCommands.eraseSelf("seller"));
        scenario.drain();
        assertThat(scenario.view().members("order", "", 10).orElseThrow())
                .extracting("role")
                .containsExactly(StateView.GroupRole.MEMBER);

        scenario.execute("buyer", Commands.leaveGroup("order"));
        assertThat(send("api", "order", "closed")).extracting("recipients").isEqualTo(0);
        assertThat(put("order", "buyer")).isEqualTo(result(false, 1, Map.of()));
    }

    @Test
    void anErasureFindsTheMessagesOfAFormerBackEndAndTellsTheMembers() {
        send("api", "order", "secret one");
        send("buyer", "order", "thanks");
        send("api", "order", "secret two");
        Stream.of("buyer", "seller").forEach(scenario::confirmAll);
        scenario.apply(OutboxCommands.eraseSelf("seller"));
        scenario.drain();
        assertThat(scenario.notices("api")).isEmpty();

        scenario.apply(BackEndCommands.grant("api", ""), OutboxCommands.eraseSelf("api"));
        scenario.drain();

        assertThat(scenario.history("buyer", "order")).containsExactly("(retracted)", "thanks", "(retracted)");
        assertThat(scenario.notices("buyer")).containsExactly(new StateView.Notice.Retracted("api", 1, 3));
    }

    @Test
    void managedGroupsHaveTheirOwnLimit() {
        Request create = Commands.createGroup("own");
        assertThat(scenario.executeOne(
                        "buyer",
                        create.toBuilder()
                                .setCreateGroup(
                                        create.getCreateGroup().toBuilder().setMembershipsMax(1))
                                .build()))
                .isInstanceOf(RequestResult.Done.class);
        Function<String, Outcome> put = group -> scenario.one(
                BackEndCommands.putGroup("api", "shop", CreateGroup.newBuilder().setGroup(group), 2, "buyer"));

        assertThat(put.apply("second")).isEqualTo(result(true, 1, Map.of()));
        assertThat(put.apply("third")).isEqualTo(result(true, 0, Map.of("buyer", Rejection.TOO_MANY_MANAGED_GROUPS)));
        scenario.execute("api", Commands.delete("second"));
        assertThat(put.apply("third")).isEqualTo(result(false, 1, Map.of()));
        assertThat(scenario.view().groupsOf("buyer", "", 2)).containsExactly("order", "own");
        assertThat(scenario.view().groupsOf("buyer", "own", 2)).containsExactly("third");
    }

    @Test
    void anOperatorChangesOnlyManagedGroups() {
        scenario.execute(
                "buyer",
                Commands.createGroup("own"),
                Commands.send("own", "private", TTL_MS),
                Commands.send("order", "spam", TTL_MS));
        Function<String, List<Outcome>> moderate = group -> scenario.apply(
                        OutboxCommands.command(Withdraw.newBuilder()
                                .setOperator("olive")
                                .setConversation(group)
                                .setSequence(1)
                                .setRetract(true)),
                        OutboxCommands.byOperator(OperatorCommand.newBuilder()
                                .setChangeGroup(
                                        Commands.remove(group, "buyer", true).getChangeGroup())))
                .outcomes();

        assertThat(moderate.apply("own"))
                .containsExactly(
                        new Outcome.Refused(Rejection.NOT_MANAGED),
                        new Outcome.Executed(Scenario.refused(Rejection.NOT_MANAGED)));
        assertThat(moderate.apply("order").toString()).doesNotContain("Refused");
        assertThat(scenario.history("api", "order")).containsExactly("(retracted)");
        assertThat(put("order", "buyer")).isEqualTo(result(false, 0, Map.of("buyer", Rejection.BANNED)));
    }

    /** The steps span several buckets of the stored list. */
    @Test
    void theConversationListFollowsTheActivityOfAllKinds() {
        Random random = new Random(7);
        List<String> expected = new ArrayList<>(List.of("order"));
        scenario.execute("seller", Commands.createGroup("own"));
        expected.add(0, "own");
        for (int step = 0; step < 900; step++) {
            scenario.timeMs += 1_000;
            String group = "g" + random.nextInt(300);
            int action = random.nextInt(20);
            String moved = action == 0 ? "own" : action == 1 ? "buyer~seller" : group;
            boolean listed = expected.remove(moved);
            if (action < 2) {
                send("seller", action == 0 ? "own" : "buyer", "text");
            } else if (!listed) {
                put(group, "buyer", "seller");
            } else if (action < 5) {
                scenario.execute("seller", Commands.leaveGroup(group));
                continue;
            } else {
                send(action % 2 == 0 ? "api" : "buyer", group, "text");
            }
            expected.add(0, moved);
        }

        List<String> listed = new ArrayList<>();
        for (Optional<ChatView.ListPosition> next = Optional.of(ChatView.ListPosition.START); next.isPresent(); ) {
            ChatView.ConversationPage page = scenario.view()
                    .chat()
                    .conversations("seller", next.get(), 30)
                    .orElseThrow();
            page.conversations().forEach(conversation -> listed.add(conversation.id()));
            next = page.next();
        }
        assertThat(listed).isEqualTo(expected);

        scenario.one(OutboxCommands.eraseSelf("seller"));
        scenario.drain();
        assertThat(scenario.view().groupsOf("seller", "", 10)).isEmpty();
        assertThat(scenario.view()
                        .chat()
                        .conversations("seller", ChatView.ListPosition.START, 30)
                        .orElseThrow()
                        .conversations())
                .isEmpty();
    }

    @Test
    void thePublicListScansNoPrivateGroup() {
        for (int entry = 0; entry < 6; entry++) {
            scenario.apply(IntStream.range(entry * 900, (entry + 1) * 900)
                    .mapToObj(i -> BackEndCommands.putGroup("api", "shop", "order-" + i))
                    .toArray(Command[]::new));
        }
        scenario.execute(
                "api",
                Commands.createGroup("zoo"),
                Commands.createGroup("closed"),
                Commands.createGroup("deleted"),
                Commands.delete("deleted"),
                Commands.changeGroup(Commands.change("closed", "")
                        .setUpdate(ChangeGroup.Update.newBuilder().setPrivate(true))));

        GroupView.GroupPage page = scenario.view().groups().publicGroups("buyer", Set.of(), "", 10);

        assertThat(page.groups()).extracting("name").containsExactly("zoo");
        assertThat(page.nextAfter()).isEmpty();
    }
}
