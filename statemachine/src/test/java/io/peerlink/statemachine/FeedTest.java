package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.StoreOperations;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests which changes an issuer's feed lists, in which order, and at what cost. */
@ExtendWith(ScenarioExtension.class)
final class FeedTest {
    private static final long TTL_MS = 1_000_000;
    /** The smaller number of groups in the test of a page's cost. */
    private static final int GROUPS = Integer.getInteger("feed.groups", 200);

    private final Scenario scenario;
    private FeedView.Position cursor;

    FeedTest(Scenario scenario) {
        this.scenario =
                scenario.users("shop", "ann", "bob").users("blog", "cyd").peers("api", "cms");
        scenario.apply(BackEndCommands.grant("api", "shop"), BackEndCommands.grant("cms", "blog"));
        Stream.of("a", "b", "c")
                .forEach(group -> scenario.one(BackEndCommands.putSharedGroup("api", "shop", group, "ann", "bob")));
        scenario.execute("ann", send("a"));
        cursor = feed().now("shop");
    }

    private FeedView feed() {
        return scenario.view().feed();
    }

    private static Request send(String to) {
        return Commands.send(to, "text", TTL_MS);
    }

    private List<String> next(int groupsMax) {
        FeedView.Page page = feed().read("shop", cursor, groupsMax).orElseThrow();
        cursor = page.next();
        return page.entries().stream().map(FeedView.Entry::group).toList();
    }

    private List<String> listedAfter(Command command) {
        assertThat(scenario.one(command).toString()).doesNotContain("Refused");
        scenario.drain();
        return next(10);
    }

    @Test
    void listsEachGroupOnceInTheOrderOfItsLatestChange() {
        Stream.of("c", "a", "b", "c").forEach(group -> scenario.execute("ann", send(group)));
        scenario.restart();

        assertThat(next(10)).containsExactly("a", "b", "c");
        assertThat(next(10)).isEmpty();
        assertThat(scenario.rows()).containsEntry(ColumnFamily.FEED, 3);
    }

    @Test
    void aPageCanEndInsideALogEntryAndItsLastRowCanMove() {
        scenario.execute("ann", send("c"), send("b"), send("a"));

        assertThat(next(1)).containsExactly("a");
        scenario.execute("ann", send("a"));
        assertThat(next(10)).containsExactly("b", "c", "a");
    }

    @Test
    void everyChangeOfContentSettingsOrMembersCounts() {
        for (Command change : List.of(
                scenario.next("api", send("a")),
                ChatCommands.edit("ann", "a", 1, "edited"),
                ChatCommands.react("bob", "a", 1, "x"),
                ChatCommands.unreact("bob", "a", 1, "x"),
                OutboxCommands.retract("api", "a", 1),
                scenario.next("api", Commands.setRole("a", "bob", Role.ROLE_ADMIN, false)),
                scenario.next("api", Commands.announcements("a")),
                scenario.next("bob", Commands.leaveGroup("a")),
                BackEndCommands.putGroup("api", "shop", "a", "bob"),
                scenario.next("api", Commands.remove("a", "cms", true)),
                scenario.next("api", Commands.unban("a", "cms")),
                scenario.next("api", Commands.delete("a")))) {
            assertThat(listedAfter(change)).as("%s", change).containsExactly("a");
        }
        assertThat(feed().entry("shop", "a").deleted()).isTrue();
        assertThat(feed().entry("shop", "a").historyDeleted()).isFalse();
    }

    @Test
    void aReleasedScheduleCounts() {
        assertThat(listedAfter(scenario.next("ann", OutboxCommands.delayed(send("b"), 500))))
                .isEmpty();
        scenario.tickAfter(500);

        assertThat(next(10)).containsExactly("b");
    }

    @Test
    void anErasureListsAGroupThatTheUserHasLeft() {
        Stream.of("a", "b", "c").forEach(group -> scenario.execute("ann", Commands.leaveGroup(group)));
        next(10);
        TimelineView.Revision before = feed().entry("shop", "a").revision();

        assertThat(listedAfter(OutboxCommands.eraseSelf("ann"))).contains("a");
        assertThat(scenario.view()
                        .timelines()
                        .changes("api", "a", before, 10)
                        .orElseThrow()
                        .messages())
                .singleElement()
                .matches(message -> message.content().retracted());
    }

    @Test
    void anErasedUserIsListedForItsOwnIssuer() {
        scenario.users("shop", "dan").peers("eve");
        Stream.of("dan", "cyd", "eve").forEach(peer -> scenario.one(OutboxCommands.eraseSelf(peer)));

        FeedView.Page page = feed().read("shop", cursor, 10).orElseThrow();
        assertThat(page.erasedUsers()).containsExactly("dan");
        assertThat(page.entries()).isEmpty();
    }

    @Test
    void theFormatOfVersion06ListsNoBanAndNoErasedUser(Scenario old) {
        old.format = Formats.VERSION_0_6;
        old.users("shop", "ann").peers("api");
        old.apply(BackEndCommands.grant("api", "shop"), BackEndCommands.putGroup("api", "shop", "x"));
        FeedView.Position before = old.view().feed().now("shop");

        old.execute("api", Commands.remove("x", "ann", true));
        old.one(OutboxCommands.eraseSelf("ann"));

        assertThat(old.view().feed().now("shop")).isEqualTo(before);
    }

    @Test
    void confirmationsReadMarksTrimmingAndOtherConversationsDoNotCount() {
        scenario.confirmAll("bob");
        scenario.execute("bob", Commands.markRead("a", 1), send("ann"), Commands.createGroup("own"), send("own"));
        scenario.apply(BackEndCommands.putGroup("cms", "blog", "posts", "cyd"), scenario.next("cyd", send("posts")));
        scenario.confirmAll("ann");
        scenario.tickAfter(2 * Scenario.RETENTION_MS);

        assertThat(feed().entry("shop", "a").trimmedUpTo()).isEqualTo(1);
        assertThat(next(10)).isEmpty();
        assertThat(feed().now("shop")).isEqualTo(cursor);
        assertThat(feed().entry("shop", "posts"))
                .isEqualTo(new FeedView.Entry(
                        "posts", 0, feed().entry("shop", "none").revision(), 0, true, true, 0));
    }

    @Test
    void aNewReaderGetsTheGroupsOfAnEarlierFormatAndThenTheChanges(Scenario old) {
        old.format = Formats.VERSION_0_5;
        old.peers("api")
                .apply(
                        BackEndCommands.grant("api", "shop"),
                        BackEndCommands.putGroup("api", "shop", "x"),
                        BackEndCommands.putGroup("api", "shop", "y"));
        assertThat(old.rows()).containsEntry(ColumnFamily.FEED, 0);
        old.format = Formats.NEWEST;
        FeedView feed = old.view().feed();

        FeedView.Page first = feed.read("shop", feed.start("shop"), 1).orElseThrow();
        old.execute("api", send("x"));
        FeedView.Page second = feed.read("shop", first.next(), 1).orElseThrow();
        FeedView.Page third = feed.read("shop", second.next(), 1).orElseThrow();

        assertThat(Stream.of(first, second, third)
                        .map(page -> page.entries().get(0).group() + " " + page.more()))
                .containsExactly("x true", "y false", "x false");
    }

    @Test
    void aCursorFromAnotherHistoryExpires() {
        assertThat(feed().read("shop", new FeedView.Position(cursor.epoch() + 1, 0, "", Optional.empty()), 10))
                .isEmpty();
        assertThat(feed().read("shop", new FeedView.Position(cursor.epoch(), 1_000, "", Optional.empty()), 10))
                .isEmpty();
    }

    @Test
    void readingTheChangedGroupsCostsTheSameAmongTenTimesAsMany() {
        long amongFew = readsForOneHundredChanges(0, GROUPS);
        long amongMany = readsForOneHundredChanges(GROUPS, 10 * GROUPS);

        System.out.printf(
                "%,d reads among %,d groups, %,d reads among %,d groups%n", amongFew, GROUPS, amongMany, 10 * GROUPS);
        assertThat(amongMany).isEqualTo(amongFew).isLessThan(3_000);
    }

    /** Grows the number of groups, changes 100 of the new ones, and counts the reads that find them and fetch their messages. */
    private long readsForOneHundredChanges(int from, int to) {
        for (int first = from; first < to; first += 100) {
            scenario.apply(IntStream.range(first, first + 100)
                    .mapToObj(room -> BackEndCommands.putSharedGroup("api", "shop", "r" + room))
                    .toArray(Command[]::new));
        }
        cursor = feed().now("shop");
        IntStream.range(0, 100)
                .forEach(change -> scenario.execute("api", send("r" + (from + change * ((to - from) / 100)))));
        scenario.restart();
        StoreOperations before = scenario.machine.storeOperations();

        assertThat(next(1_000))
                .hasSize(100)
                .allSatisfy(group -> assertThat(scenario.history("api", group)).hasSize(1));

        StoreOperations after = scenario.machine.storeOperations();
        return after.gets() + after.seeks() - before.gets() - before.seeks();
    }
}
