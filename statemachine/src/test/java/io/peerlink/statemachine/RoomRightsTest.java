package io.peerlink.statemachine;

import static io.peerlink.statemachine.RoomCommands.asUser;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.log.v1.CreateGroup;
import io.peerlink.log.v1.IssuerRules;
import io.peerlink.log.v1.JoinGroup;
import io.peerlink.log.v1.Request;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Outcome.RequestResult;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests what the issuer setting manage-rooms gives to a caller with only the scope self. ann owns the managed group "club". */
@ExtendWith(ScenarioExtension.class)
final class RoomRightsTest {
    private final Scenario scenario;

    RoomRightsTest(Scenario scenario) {
        this.scenario =
                scenario.users("shop", "ann", "bob").users("other", "cat").peers("api", "stranger");
        scenario.apply(BackEndCommands.grant("api", "shop"));
        scenario.issuers = List.of(rules().build());
        succeed("ann", Commands.createGroup("club"));
        scenario.execute("bob", Commands.joinGroup("club"));
    }

    private static IssuerRules.Builder rules() {
        return IssuerRules.newBuilder().setIssuer("shop").setManagesRooms(true);
    }

    private RequestResult run(String user, Request request) {
        return scenario.executeOne(user, asUser(request));
    }

    private void succeed(String user, Request request) {
        assertThat(run(user, request)).isInstanceOf(RequestResult.Done.class);
    }

    private RequestResult create(String user, CreateGroup.Builder group) {
        return run(
                user,
                Request.newBuilder()
                        .mergeFrom(Commands.createGroup(""))
                        .setCreateGroup(group)
                        .build());
    }

    private static CreateGroup.Builder named(String group) {
        return CreateGroup.newBuilder().setGroup(group);
    }

    private GroupView.Group group(String viewer, String name) {
        return scenario.view().groups().group(viewer, name).orElseThrow();
    }

    private Outcome retract(String user, String conversation) {
        return scenario.one(OutboxCommands.command(OutboxCommands.withdrawal(user, conversation, 1)
                .setRetract(true)
                .setAsAdmin(false)
                .setAsRoomAdmin(true)));
    }

    @Test
    void creatorAndBackEndOwnTheRoom() {
        create("ann", named("den").setPrivate(true).setChannel(true).setTopic("Tea"));

        assertThat(group("ann", "den"))
                .extracting(
                        GroupView.Group::managedBy,
                        GroupView.Group::isPrivate,
                        GroupView.Group::channel,
                        GroupView.Group::topic,
                        GroupView.Group::members)
                .containsExactly("shop", true, true, "Tea", 1);
        assertThat(Stream.of("ann", "api")
                        .map(peer ->
                                group(peer, "den").membership().orElseThrow().role()))
                .containsOnly(StateView.GroupRole.OWNER);
        assertThat(scenario.view()
                        .groups()
                        .publicGroups("bob", Set.of(), "", 10)
                        .groups())
                .extracting(GroupView.Group::name)
                .containsExactly("club");
        assertThat(RoomCommands.listed(scenario, "ann", "club")).isPresent();
    }

    @Test
    void roleDecidesWhoModerates() {
        scenario.execute("bob", RoomCommands.post("club"));
        scenario.execute("ann", RoomCommands.post("club"));
        FeedView.Position before = scenario.view().feed().now("shop");
        assertThat(List.of(
                        run("bob", RoomCommands.setTopic("club", "mine")),
                        run("bob", Commands.remove("club", "ann", true))))
                .containsOnly(refused(Rejection.ROLE_TOO_LOW));

        succeed("ann", RoomCommands.setTopic("club", "Chess"));
        assertThat(scenario.view().feed().read("shop", before, 10).orElseThrow().entries())
                .extracting(FeedView.Entry::group)
                .containsExactly("club");
        assertThat(retract("ann", "club")).isInstanceOf(Outcome.Withdrawn.class);
        succeed("ann", Commands.remove("club", "bob", true));
        assertThat(scenario.view().groups().bans("club", "", 10)).containsExactly("bob");
        succeed("ann", Commands.unban("club", "bob"));
        succeed("ann", Commands.invite("club", "bob"));
        assertThat(group("ann", "club").topic()).isEqualTo("Chess");
    }

    @Test
    void ownerGainsNoDeletionRoleRetentionOrAccessSetting() {
        Stream<Request> updates = Stream.of(
                        ChangeGroup.Update.newBuilder().setTitle("too").setRetentionMs(1_000),
                        ChangeGroup.Update.newBuilder().setPrivate(false),
                        ChangeGroup.Update.newBuilder().setSharedHistory(true),
                        ChangeGroup.Update.newBuilder().setAnnouncements(true))
                .map(update -> Commands.changeGroup(Commands.change("club", "").setUpdate(update)));
        Stream<Request> others = Stream.of(
                Commands.delete("club"),
                Commands.deleteWithHistory("club"),
                Commands.setRole("club", "bob", Role.ROLE_ADMIN, false));

        assertThat(Stream.concat(updates, others).map(request -> run("ann", request)))
                .containsOnly(refused(Rejection.BEYOND_ROOM_RIGHTS));
        assertThat(create("ann", named("brief").setRetentionMs(1_000)))
                .isEqualTo(refused(Rejection.BEYOND_ROOM_RIGHTS));
    }

    @Test
    void ownerOfAQueueGainsNothing() {
        scenario.execute("ann", QueueCommands.create("jobs", 3, 1_000, 0), Commands.invite("jobs", "bob"));
        scenario.execute("bob", Commands.joinGroup("jobs"), RoomCommands.post("jobs"));

        assertThat(run("ann", Commands.remove("jobs", "bob", false))).isEqualTo(refused(Rejection.BEYOND_ROOM_RIGHTS));
        assertThat(retract("ann", "jobs")).isEqualTo(new Outcome.Refused(Rejection.NOT_PERMITTED));
    }

    @Test
    void onlyTheIssuersUsersHaveTheRightsAndOnlyWhileItIsSet() {
        scenario.execute("bob", RoomCommands.post("club"));
        assertThat(Stream.of("cat", "stranger", "api").map(peer -> create(peer, named("den"))))
                .containsOnly(refused(Rejection.NOT_PERMITTED));

        scenario.issuers = List.of();
        assertThat(run("ann", Commands.remove("club", "bob", false))).isEqualTo(refused(Rejection.NOT_PERMITTED));
        assertThat(retract("ann", "club")).isEqualTo(new Outcome.Refused(Rejection.NOT_PERMITTED));
    }

    @Test
    void usedAndReservedNamesAreRefused() {
        assertThat(create("bob", named("club"))).isEqualTo(refused(Rejection.GROUP_EXISTS));
        assertThat(create("bob", named("ann"))).isEqualTo(refused(Rejection.NAME_TAKEN));
        assertThat(create("bob", named("shop-7").setReserved(true))).isEqualTo(refused(Rejection.NAME_RESERVED));
        assertThat(scenario.one(BackEndCommands.putGroup("api", "shop", "club", "bob")))
                .isEqualTo(new Outcome.Refused(Rejection.NAME_TAKEN));
    }

    @Test
    void limitsAndTheAllowanceApply() {
        JoinGroup limits = JoinGroup.newBuilder()
                .setManagedMembershipsMax(1)
                .setMembershipsMax(1)
                .build();
        assertThat(create("ann", named("second").setAsRoom(limits)))
                .isEqualTo(refused(Rejection.TOO_MANY_MANAGED_GROUPS));
        assertThat(create("ann", named("news").setChannel(true).setAsRoom(limits)))
                .isInstanceOf(RequestResult.Done.class);
        assertThat(create("ann", named("more").setChannel(true).setAsRoom(limits)))
                .isEqualTo(refused(Rejection.TOO_MANY_GROUPS));

        scenario.issuers = List.of(rules().setSendsPerMinute(1).build());
        succeed("bob", Commands.createGroup("one"));
        assertThat(create("bob", named("two")))
                .isInstanceOfSatisfying(
                        RequestResult.Refused.class,
                        result -> assertThat(result.rejection()).isEqualTo(Rejection.ALLOWANCE_USED));
    }

    @Test
    void roomStaysInsideAnIsolatedIssuer() {
        scenario.issuers = List.of(rules().setIsolated(true).build());
        scenario.execute("stranger", Commands.createGroup("outside"));

        assertThat(List.of(
                        run("ann", Commands.invite("club", "stranger")),
                        scenario.executeOne("stranger", Commands.joinGroup("club"))))
                .containsOnly(refused(Rejection.UNKNOWN_NAME));
        assertThat(create("ann", named("outside"))).isEqualTo(refused(Rejection.NAME_TAKEN));
    }

    @Test
    void lastOwnerCanLeaveTheRoomToTheBackEnd() {
        assertThat(scenario.executeOne("ann", Commands.leaveGroup("club"))).isInstanceOf(RequestResult.Done.class);

        assertThat(group("bob", "club").membership().orElseThrow().role()).isEqualTo(StateView.GroupRole.MEMBER);
        assertThat(scenario.executeOne("api", Commands.setRole("club", "bob", Role.ROLE_OWNER, false)))
                .isInstanceOf(RequestResult.Done.class);
        succeed("bob", RoomCommands.setTopic("club", "Go"));
    }
}
