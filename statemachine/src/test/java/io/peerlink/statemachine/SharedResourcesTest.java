package io.peerlink.statemachine;

import static io.peerlink.statemachine.RoomCommands.asUser;
import static io.peerlink.statemachine.Scenario.refused;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.IssuerRules;
import io.peerlink.log.v1.Request;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.store.ColumnFamily;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests what keeps one peer from using up or entering what others share. No issuer is isolated. */
@ExtendWith(ScenarioExtension.class)
final class SharedResourcesTest {
    private final Scenario scenario;

    SharedResourcesTest(Scenario scenario) {
        this.scenario = scenario;
        scenario.format = Formats.VERSION_0_8;
        scenario.users("club", "ann", "bob").users("other", "cat").peers("service");
        limit(IssuerRules.newBuilder());
    }

    private void limit(IssuerRules.Builder rules) {
        scenario.issuers = List.of(rules.setIssuer("club").setManagesRooms(true).build());
    }

    private void upgrade() {
        scenario.format = Formats.NEWEST;
        scenario.drain();
    }

    private RequestResult create(String channel) {
        return scenario.executeOne("ann", asUser(RoomCommands.createChannel(channel)));
    }

    private RequestResult sendBytes(String user, int bytes) {
        return scenario.executeOne(user, Commands.send("service", "x".repeat(bytes), RoomCommands.TTL_MS));
    }

    @Test
    void userWaitsAfterItsBytesOfADay() {
        upgrade();
        limit(IssuerRules.newBuilder().setBytesPerDay(24_000));
        assertThat(List.of(sendBytes("ann", 20_000), sendBytes("ann", 5_000)))
                .allMatch(RequestResult.Sent.class::isInstance);

        RequestResult.Refused refusal = (RequestResult.Refused) sendBytes("ann", 1);

        assertThat(refusal.rejection()).isEqualTo(Rejection.BYTES_USED);
        assertThat(Duration.ofMillis(refusal.retryAfterMs())).isBetween(Duration.ofMinutes(59), Duration.ofHours(1));
        assertThat(sendBytes("bob", 1)).isInstanceOf(RequestResult.Sent.class);
        scenario.timeMs += refusal.retryAfterMs();
        assertThat(sendBytes("ann", 1)).isInstanceOf(RequestResult.Sent.class);
    }

    @Test
    void editIsChargedForWhatItAdds() {
        upgrade();
        limit(IssuerRules.newBuilder().setBytesPerDay(1_000));
        sendBytes("ann", 1);
        assertThat(scenario.one(ChatCommands.edit("ann", "service", 1, "x".repeat(2_000))))
                .isInstanceOf(Outcome.MessageChanged.class);

        assertThat(scenario.one(ChatCommands.edit("ann", "service", 1, "x".repeat(2_001))))
                .extracting("rejection")
                .isEqualTo(Rejection.BYTES_USED);
        assertThat(scenario.one(ChatCommands.edit("ann", "service", 1, "short")))
                .isInstanceOf(Outcome.MessageChanged.class);
    }

    @Test
    void userWaitsAfterItsRoomsOfADay() {
        upgrade();
        limit(IssuerRules.newBuilder().setRoomsPerDay(2));
        assertThat(List.of(create("a"), scenario.executeOne("ann", Commands.createGroup("b"))))
                .allMatch(RequestResult.Done.class::isInstance);

        RequestResult.Refused refusal = (RequestResult.Refused) create("c");

        assertThat(refusal.rejection()).isEqualTo(Rejection.ROOMS_USED);
        assertThat(scenario.executeOne("ann", Commands.createGroup("c")))
                .extracting("rejection")
                .isEqualTo(Rejection.ROOMS_USED);
        scenario.timeMs += refusal.retryAfterMs();
        assertThat(create("c")).isInstanceOf(RequestResult.Done.class);
        assertThat(create("d")).isInstanceOf(RequestResult.Refused.class);
    }

    private List<String> largest(String viewer) {
        List<String> names = new ArrayList<>();
        ByteString after = ByteString.EMPTY;
        do {
            GroupView.LargestPage page = scenario.view()
                    .groups()
                    .largestPublicGroups(viewer, Set.of(), after, 100)
                    .orElseThrow();
            page.groups().forEach(group -> names.add(group.name()));
            after = page.next();
        } while (!after.isEmpty());
        return names;
    }

    @Test
    void largestGroupsComeFirstAlsoAfterAnUpgrade() {
        scenario.execute(
                "ann",
                IntStream.range(100, 350)
                        .mapToObj(number -> Commands.createGroup("a" + number))
                        .toArray(Request[]::new));
        scenario.execute("ann", Commands.createGroup("zoo"), Commands.createPrivateGroup("secret"));
        scenario.execute("bob", Commands.joinGroup("zoo"));
        scenario.format = Formats.NEWEST;
        // The migration has not reached this group.
        scenario.execute("cat", Commands.joinGroup("zoo"), Commands.joinGroup("a349"));
        assertThat(scenario.view().groups().largestPublicGroups("bob", Set.of(), ByteString.EMPTY, 1))
                .isEmpty();
        scenario.drain();
        assertThat(largest("bob")).hasSize(251).startsWith("zoo", "a349", "a100");

        scenario.execute("cat", Commands.leaveGroup("a349"));
        scenario.execute("ann", Commands.delete("zoo"));

        assertThat(largest("bob")).hasSize(250).isSorted();
        assertThat(scenario.rows()).containsEntry(ColumnFamily.LARGEST_GROUPS, 250);
    }

    @Test
    void outsiderEntersAManagedGroupOnlyByInvitation() {
        upgrade();
        create("general");

        for (String outsider : List.of("cat", "service")) {
            assertThat(scenario.executeOne(outsider, Commands.joinGroup("general")))
                    .isEqualTo(refused(Rejection.OUTSIDER_NOT_INVITED));
            assertThat(largest(outsider)).isEmpty();
            scenario.execute("ann", Commands.invite("general", outsider));
            assertThat(scenario.executeOne(outsider, Commands.joinGroup("general")))
                    .isInstanceOf(RequestResult.Done.class);
        }
        assertThat(scenario.executeOne("bob", Commands.joinGroup("general"))).isInstanceOf(RequestResult.Done.class);
    }

    @Test
    void userEntersAQueueOnlyByInvitation() {
        upgrade();
        scenario.execute("service", QueueCommands.create("jobs", 3, 1_000, 0));

        assertThat(scenario.executeOne("cat", Commands.joinGroup("jobs")))
                .isEqualTo(refused(Rejection.USER_NOT_INVITED));
        scenario.execute("service", Commands.invite("jobs", "cat"));
        assertThat(scenario.executeOne("cat", Commands.joinGroup("jobs"))).isInstanceOf(RequestResult.Done.class);
    }

    @Test
    void issuerKeepsTheFirstSecretForItsNames() {
        ByteString first = ByteString.copyFromUtf8("first");
        limit(IssuerRules.newBuilder().setNameSecret(first));
        scenario.drain();
        assertThat(scenario.view().users().nameSecrets("club")).isEmpty();
        upgrade();

        limit(IssuerRules.newBuilder().setNameSecret(ByteString.copyFromUtf8("second")));
        scenario.restart();
        scenario.drain();

        assertThat(scenario.view().users().nameSecrets("club")).containsExactly(first);
    }
}
