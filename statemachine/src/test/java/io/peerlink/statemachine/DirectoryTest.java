package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SetProfile;
import io.peerlink.statemachine.store.ColumnFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ScenarioExtension.class)
final class DirectoryTest {
    private final Scenario scenario;

    DirectoryTest(Scenario scenario) {
        this.scenario = scenario;
    }

    @BeforeEach
    void publish() {
        scenario.peers("viewer", "ann", "anton", "bob");
        scenario.execute("ann", profile(List.of("ann", "anna anders", "anders"), "ops"));
        scenario.execute("anton", profile(List.of("anton"), "ops", "dev"));
        scenario.execute("bob", profile(List.of("bob", "bob andrews", "andrews"), "dev"));
    }

    @Test
    void findsEachPeerOnceByPrefixAndTag() {
        assertThat(search("an", "")).containsExactlyInAnyOrder("ann", "anton", "bob");
        assertThat(search("and", "")).containsExactlyInAnyOrder("ann", "bob");
        assertThat(search("", "dev")).containsExactly("anton", "bob");
        assertThat(search("and", "dev")).containsExactly("bob");
        assertThat(search("", "de")).isEmpty();
        assertThat(search("", "")).containsExactly("ann", "anton", "bob");
    }

    @Test
    void omitsPeersThatBlockTheViewerAndReplacedEntries() {
        scenario.execute("ann", Commands.setBlocked("viewer", true));
        scenario.execute("bob", profile(List.of("bob")));
        scenario.execute("anton", profile(List.of()));

        assertThat(search("an", "")).isEmpty();
        assertThat(search("", "")).containsExactly("bob");
        assertThat(scenario.rows()).containsEntry(ColumnFamily.DIRECTORY, 5).containsEntry(ColumnFamily.PROFILES, 2);
    }

    /** Reads all pages, with one profile each. */
    private List<String> search(String prefix, String tag) {
        List<String> peers = new ArrayList<>();
        ByteString after = ByteString.EMPTY;
        do {
            ChatView.ProfilePage page = scenario.view().chat().search("viewer", Set.of(), prefix, tag, after, 1);
            page.profiles().forEach(profile -> peers.add(profile.peer()));
            after = page.next();
        } while (!after.isEmpty());
        return peers;
    }

    private static Request profile(List<String> terms, String... tags) {
        return Request.newBuilder()
                .setSetProfile(SetProfile.newBuilder().addAllTerms(terms).addAllTags(List.of(tags)))
                .build();
    }
}
