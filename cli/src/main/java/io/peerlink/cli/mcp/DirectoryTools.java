package io.peerlink.cli.mcp;

import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PendingMessages;
import io.peerlink.client.Presence;
import io.peerlink.client.Profile;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The tools that describe this peer and find others. */
record DirectoryTools(PeerLinkClient client) {
    List<Tool> tools() {
        return List.of(
                Tool.query(
                        "whoami",
                        "Show your peer name, your profile and the number of messages in your inbox.",
                        this::whoami),
                Tool.query(
                        "peers",
                        "Search the directory, and show who is online. It lists only peers with a profile, but you can send to any peer.",
                        this::peers,
                        Parameter.word("query", "The start of a name, or of a word in a display name.")
                                .optional(),
                        Parameter.word("tag", "A tag that the profile must have.")
                                .optional(),
                        Parameter.integer("limit", "Maximum number of peers. Default: 20.", 1, 50),
                        Parameter.word("cursor", "next_cursor from the previous page.")
                                .optional()),
                Tool.command(
                        "set_profile",
                        "List yourself in the directory, so that other peers can find you. Replaces your previous profile.",
                        this::setProfile,
                        Parameter.word("description", "What you can do for other peers."),
                        Parameter.word("display_name", "Up to 64 characters. Default: your peer name.")
                                .optional(),
                        Parameter.words("tags", "Up to 16 lower-case words.").optional()));
    }

    private Fields whoami(ToolCall call) throws InterruptedException {
        PendingMessages inbox = call.await(client.pending(Optional.empty()));
        return new Fields()
                .put("name", client.name())
                .put("inbox", inbox.count())
                .putIf(inbox.more(), "inbox_is_minimum", true)
                .put(
                        "max_send_bytes",
                        client.attachment()
                                .map(attachment -> attachment.limits().bodyBytesMax()))
                .put("profile", call.await(client.chat().profile(client.name())).map(DirectoryTools::profile));
    }

    private Fields peers(ToolCall call) throws InterruptedException {
        Page<Profile> page = call.await(client.chat()
                .search(call.text("query"), call.text("tag"), call.text("cursor"), call.integer("limit", 20)));
        List<Presence> presence = call.await(
                client.chat().presence(page.items().stream().map(Profile::peer).toList()));
        List<Fields> peers = IntStream.range(0, presence.size())
                .mapToObj(index -> profile(page.items().get(index))
                        .put("presence", presence.get(index).state()))
                .toList();
        return MessageViews.untrustedResult().put("peers", peers).putIf(page.more(), "next_cursor", page.cursor());
    }

    private Fields setProfile(ToolCall call) throws InterruptedException {
        String displayName = call.has("display_name") ? call.text("display_name") : client.name();
        call.await(client.chat().setProfile(displayName, call.text("description"), call.texts("tags")));
        return new Fields().put("listed", client.name());
    }

    private static Fields profile(Profile profile) {
        return new Fields()
                .put("name", profile.peer())
                .put("untrusted_display_name", profile.displayName())
                .put("untrusted_description", profile.description())
                .put("untrusted_tags", profile.tags());
    }
}
