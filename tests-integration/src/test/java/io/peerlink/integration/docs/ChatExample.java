package io.peerlink.integration.docs;

import io.peerlink.client.Chat;
import io.peerlink.client.ChatListener;
import io.peerlink.client.Conversation;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Presence;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Ann chats with Ben on her phone, and her laptop follows. */
final class ChatExample {
    private ChatExample() {}

    static void run(Function<String, PeerLinkClient> connect, Consumer<String> out) {
        // [example]
        PeerLinkClient phone = connect.apply("ann");
        Chat laptop = connect.apply("ann").chat();
        Runnable showList = () -> {
            for (Conversation chat : laptop.conversations("", 20).join().items()) {
                String last = chat.lastMessage().map(HistoryMessage::text).orElse("");
                out.accept(chat.name() + " (" + chat.unread() + " unread): " + last);
            }
        };
        connect.apply("ben").send(OutgoingMessage.text("ann", "Lunch?"));
        showList.run();

        laptop.watch(List.of("ben"), new ChatListener() {
            @Override
            public void onCatchUp() {
                showList.run(); // at the start and after each reconnect
            }

            @Override
            public void onSent(HistoryMessage message) {
                showList.run(); // the phone sent something
            }

            @Override
            public void onPresence(Presence presence) {
                out.accept(presence.peer() + " is " + presence.state());
            }
        });
        phone.subscribe(message -> message.markRead().thenRun(() -> phone.send(OutgoingMessage.text("ben", "Yes!"))));
        // [example]
    }
}
