package io.peerlink.server.edge.signal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Caller;
import io.peerlink.log.v1.ChatCommand;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.log.v1.SetBlocked;
import io.peerlink.log.v1.SetProfile;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.PeerName;
import io.peerlink.protocol.v1.Reaction;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.protocol.v1.Updated;
import io.peerlink.protocol.v1.Watch;
import io.peerlink.server.edge.protocol.SharedFrame;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UpdatesTest extends ChannelFixture {
    private final class App {
        private final List<SharedFrame> frames = new ArrayList<>();
        private final Watcher watcher;
        private boolean writable = true;

        private App(String peer, boolean readsSettings) {
            watcher = new Watcher(peer, readsSettings, () -> writable, frames::add);
        }

        private App watch(String... channels) {
            return watch(Watch.newBuilder().addAllChannels(List.of(channels)));
        }

        private App watch(Watch.Builder selection) {
            signals.watch(watcher, selection.setUpdates(true).build());
            runTasks();
            return this;
        }

        private List<Signal> take(Predicate<Signal> wanted) {
            sweep();
            List<Signal> taken = frames.stream()
                    .map(frame -> frame.frame().getSignal())
                    .filter(wanted)
                    .toList();
            frames.clear();
            return taken;
        }

        private List<Updated> updates() {
            return take(Signal::hasUpdated).stream().map(Signal::getUpdated).toList();
        }

        private Updated update() {
            List<Updated> updates = updates();
            assertThat(updates).hasSize(1);
            return updates.getFirst();
        }

        private List<String> names() {
            return take(Signal::hasRenamed).stream()
                    .map(signal -> text(signal.getRenamed()))
                    .toList();
        }
    }

    UpdatesTest(@TempDir Path directory) {
        super(directory);
    }

    @Test
    void eachFormIsOneFrameAndNobodyIsAskedToRead() {
        join("cat");
        App ann = open("ann", HALL);
        App ben = open("ben", HALL);
        App cat = open("cat");
        App catAgain = open("cat");
        post();
        sweep();

        assertThat(ann.frames).singleElement().isSameAs(ben.frames.getFirst());
        assertThat(cat.frames).singleElement().isSameAs(catAgain.frames.getFirst());
        assertThat(List.of(ben.update().getBrief(), cat.update().getBrief())).containsExactly(false, true);
    }

    @Test
    void revisionsContinueThePosition() {
        send("ann", HALL, "a");
        App ben = new App("ben", true).watch(HALL);
        Updated position = ben.update();
        edit("b");
        Updated edited = ben.update();
        react("ann");
        Updated reacted = ben.update();

        assertThat(position.getLastSequence()).isOne();
        assertThat(edited.getRevised(0).getBodies(0).toStringUtf8()).isEqualTo("b");
        assertThat(List.of(edited.getPreviousRevision(), reacted.getPreviousRevision()))
                .containsExactly(position.getRevision(), edited.getRevision())
                .doesNotHaveDuplicates();
    }

    @Test
    void onlyTheReactorGetsItsOwnFormAndAListGetsNone() {
        send("ann", HALL, "a");
        App ann = open("ann", HALL);
        App ben = open("ben", HALL);
        App list = open("ben");
        react("ben");

        Updated own = ben.update();
        Updated shared = ann.update();
        assertThat(List.of(own.getOwnReactions(), shared.getOwnReactions())).containsExactly(true, false);
        assertThat(List.of(
                        own.getRevised(0).getReactions(0), shared.getRevised(0).getReactions(0)))
                .extracting(Reaction::getMine)
                .containsExactly(true, false);
        assertThat(list.take(_ -> true)).isEmpty();
    }

    @Test
    void briefFormCutsATextAndOmitsOtherBodies() {
        App ben = new App("ben", true).watch(Watch.newBuilder().setMaxBody(2_000));
        send("ann", HALL, "a".repeat(5_000));
        request(
                "ann",
                Request.newBuilder()
                        .setSendMessage(SendMessage.newBuilder()
                                .setTo(HALL)
                                .setContentType("image/png")
                                .addBodies(ByteString.copyFrom(new byte[3_000]))));

        List<Messages> messages = ben.update().getMessagesList();
        assertThat(messages).extracting(run -> run.getBodies(0).size()).containsExactly(1_024, 0);
        assertThat(messages).extracting(run -> run.getOmittedBytes(0)).containsExactly(5_000, 3_000);
    }

    @Test
    void formerMemberGetsNoEditThatALatePushFinds() {
        send("ann", HALL, "a");
        App ben = open("ben", HALL);
        App list = open("ben");
        edit("seen");
        leave("ben");
        edit("secret");

        assertThat(ben.updates()).isEmpty();
        assertThat(list.updates()).isEmpty();
    }

    @Test
    void listGetsAChannelFromItsJoinOn() {
        App cat = open("cat");
        post();
        assertThat(cat.take(_ -> true)).isEmpty();

        join("cat");
        assertThat(cat.update().getReload()).isTrue();
        post();
        assertThat(cat.update().getMessages(0).getFirstSequence()).isEqualTo(2);
    }

    @Test
    void othersJoinIsMarked() {
        App ben = open("ben");
        App cat = open("cat");
        join("cat");

        assertThat(List.of(
                        ben.take(Signal::hasGroupChanged).getFirst(),
                        cat.take(Signal::hasGroupChanged).getFirst()))
                .extracting(signal -> signal.getGroupChanged().getOthersOnly())
                .containsExactly(true, false);
    }

    @Test
    void slowWatcherLearnsThePositionAndThatItsListsHaveAGap() {
        App ben = open("ben", HALL);
        assertThat(ben.watch(HALL)
                        .take(Signal::hasWatching)
                        .getFirst()
                        .getWatching()
                        .getContinued())
                .isTrue();
        ben.writable = false;
        post();
        runTasks();
        ben.writable = true;

        List<Signal> signals = ben.take(signal -> !signal.hasBlocks());
        assertThat(signals)
                .extracting(Signal::getKindCase)
                .containsExactly(Signal.KindCase.UPDATED, Signal.KindCase.WATCHING);
        assertThat(signals.getFirst().getUpdated().getLastSequence()).isOne();
        assertThat(signals.getLast().getWatching().getContinued()).isFalse();
    }

    @Test
    void nameOfABlockerReachesNobodyThatItBlocks() {
        join("cat");
        block("ann", "cat");
        App ben = open("ben", HALL);
        App cat = open("cat", HALL);

        rename("Ann", true);
        assertThat(ben.names()).containsExactly("ann=Ann");
        assertThat(cat.names()).isEmpty();

        post();
        assertThat(ben.update().getNamesList()).map(UpdatesTest::text).containsExactly("ann=Ann");
        assertThat(cat.update().getNamesList()).isEmpty();
    }

    @Test
    void unlistedNameAndBlockAreSignalledOnlyToADirectConversation() {
        send("ann", "ben", "hello");
        App ben = open("ben");
        App cat = open("cat");

        rename("Ann", false);
        assertThat(ben.names()).containsExactly("ann=Ann");
        block("ann", "ben");
        block("ann", "cat");

        assertThat(ben.names()).containsExactly("ann=");
        assertThat(cat.take(_ -> true)).isEmpty();
    }

    @Test
    void blockListNeedsItsScope() {
        App ann = open("ann");
        App limited = new App("ann", false).watch();
        block("ann", "cat");

        assertThat(ann.take(Signal::hasBlocks).getFirst().getBlocks().getPeersList())
                .containsExactly("cat");
        assertThat(limited.take(Signal::hasBlocks)).isEmpty();
    }

    private App open(String peer, String... channels) {
        App app = new App(peer, true).watch(channels);
        for (int i = 0; i < 5; i++) {
            app.take(_ -> true);
        }
        return app;
    }

    private static String text(PeerName name) {
        return name.getPeer() + "=" + name.getDisplayName();
    }

    private void send(String sender, String to, String text) {
        request(
                sender,
                Request.newBuilder()
                        .setSendMessage(SendMessage.newBuilder().setTo(to).addBodies(ByteString.copyFromUtf8(text))));
    }

    private void rename(String name, boolean listed) {
        request(
                "ann",
                Request.newBuilder()
                        .setSetProfile(SetProfile.newBuilder()
                                .setDisplayName(name)
                                .addTerms("ann")
                                .setListed(listed)));
    }

    private void block(String peer, String other) {
        request(
                peer,
                Request.newBuilder()
                        .setSetBlocked(SetBlocked.newBuilder().setPeer(other).setBlocked(true)));
    }

    private void edit(String text) {
        change(
                "ann",
                ChatCommand.newBuilder()
                        .setEdit(ChatCommand.Edit.newBuilder()
                                .setBody(ByteString.copyFromUtf8(text))
                                .setWindowMs(60_000)));
    }

    private void react(String peer) {
        change(
                peer,
                ChatCommand.newBuilder().setReact(ChatCommand.React.newBuilder().setKey("x")));
    }

    private void change(String peer, ChatCommand.Builder change) {
        change.setCaller(Caller.newBuilder().setPeer(peer).setIncarnation(1))
                .setConversation(HALL)
                .setSequence(1);
        apply(Command.newBuilder().setChatCommand(change).build());
    }
}
