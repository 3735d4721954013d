package io.peerlink.cli.command.peer;

import io.peerlink.cli.output.ExportLines;
import io.peerlink.cli.output.StandardStreams;
import io.peerlink.cli.output.TerminalText;
import io.peerlink.client.Conversation;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.GroupMember;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.HistoryPage;
import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.QueueInfo;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code peerlink export}. */
@Command(
        name = "export",
        header = "Write your own data, or an issuer's managed groups, as JSON lines.",
        description = {
            "Each line has a type: profile, membership, blocked, invitation, token, webhook, contact, scheduled, message,",
            "muted, reacted, schedule_failed, failure_reason or instance_label. Messages are written newest first.",
            "The history covers your direct conversations, your current groups, and what you sent to queues and to",
            "groups that you have left. Sealed messages are decrypted if this machine has the key.",
            "A token needs the scope receive. The export skips the parts that need another scope, and warns about each.%n",
            "  peerlink --id alice export > alice.jsonl",
            "  peerlink --id backend export --issuer shop --state shop.state >> shop.jsonl"
        })
public final class ExportCommand implements Callable<Integer> {
    private static final int PAGE_SIZE = 1_000;

    @Spec
    private @Nullable CommandSpec spec;

    @ArgGroup(exclusive = false)
    private @Nullable IssuerExportOptions ofIssuer;

    @Override
    public Integer call() throws Exception {
        if (ofIssuer != null) {
            return ofIssuer.export(Objects.requireNonNull(spec));
        }
        return PeerTask.run(Objects.requireNonNull(spec), PeerTask.opening(true), ExportCommand::export);
    }

    private static void export(PeerTask task) throws InterruptedException {
        PeerLinkClient client = task.client();
        ExportLines out = new ExportLines(line -> {
            System.out.println(line);
            StandardStreams.requireOutput();
        });
        out.profile(
                client.name(),
                task.await(client.chat().profile(client.name())),
                task.await(client.chat().isPresenceHidden()));
        List<String> queues =
                task.await(client.queues()).stream().map(QueueInfo::name).toList();
        for (String group : task.await(client.groups())) {
            out.membership("group", group, self(task, group));
        }
        for (String queue : queues) {
            out.membership("queue", queue, self(task, queue));
        }
        ifPermitted("the blocked peers", () -> task.await(client.blocked()).forEach(out::blocked));
        ifPermitted("the invitations", () -> task.await(client.invitations()).forEach(out::invitation));
        ifPermitted("the tokens", () -> task.await(client.tokens().list()).forEach(out::token));
        ifPermitted(
                "the webhook",
                () -> unless(ErrorCode.UNKNOWN_WEBHOOK, task, client.webhook().status())
                        .ifPresent(out::webhook));
        ifPermitted(
                "the email address",
                () -> unless(ErrorCode.UPGRADE_PENDING, task, client.ownData().contact())
                        .ifPresent(out::contact));
        ifPermitted(
                "the pending schedules",
                () -> forEach(task, cursor -> client.ownData().scheduled(cursor, PAGE_SIZE), out::scheduled));
        // A conversation that becomes active moves to the first page, so the list is read before the slow histories.
        Set<String> conversations = new LinkedHashSet<>();
        Consumer<Conversation> listed = chat -> {
            if (conversations.add(chat.id()) && chat.muted()) {
                out.mute(chat);
            }
        };
        forEach(task, cursor -> client.chat().conversations(cursor, PAGE_SIZE), listed);
        task.await(client.chat().conversations("", PAGE_SIZE)).items().forEach(listed);
        // The oldest message that the history shows in each conversation.
        Map<String, Long> oldest = new HashMap<>();
        for (String conversation : conversations) {
            oldest.put(conversation, history(task, conversation, out::message));
        }
        Set<String> others = new LinkedHashSet<>(queues);
        forEach(task, cursor -> client.ownData().formerGroups(cursor, PAGE_SIZE), others::add);
        for (String group : others) {
            if (conversations.add(group)) {
                oldest.put(group, history(task, group, message -> {
                    if (message.from().equals(client.name())) {
                        out.message(message);
                    }
                }));
            }
        }
        forEach(task, cursor -> client.ownData().reactions(cursor, PAGE_SIZE), out::reactions);
        ifPermitted(
                "the failed schedules",
                () -> forEach(
                        task, cursor -> client.schedules().listFailed("", cursor, PAGE_SIZE), out::failedSchedule));
        for (String conversation : conversations) {
            forEach(task, cursor -> client.ownData().failureReasons(conversation, cursor, PAGE_SIZE), out::reason);
        }
        addInstanceLabels(task, others, out);
        addImportedMessages(task, others, oldest, out);
    }

    private interface Part {
        void write() throws InterruptedException;
    }

    /** Writes a part of the export, or a warning if the token lacks the scope for it. */
    private static void ifPermitted(String name, Part part) throws InterruptedException {
        try {
            part.write();
        } catch (PeerLinkException e) {
            if (e.code() != ErrorCode.NOT_PERMITTED) {
                throw e;
            }
            System.err.println("warning: the export lacks " + name + ", because "
                    + TerminalText.neutralise(String.valueOf(e.getMessage())));
        }
    }

    private static void addInstanceLabels(PeerTask task, Set<String> queues, ExportLines out)
            throws InterruptedException {
        for (String queue : queues) {
            forEach(
                    task,
                    cursor -> task.client().ownData().instanceLabels(queue, cursor, PAGE_SIZE),
                    out::instanceLabel);
        }
    }

    /** Imported messages precede every membership, so the history shows them only while the peer is a member. */
    private static void addImportedMessages(
            PeerTask task, Set<String> groups, Map<String, Long> oldest, ExportLines out) throws InterruptedException {
        for (String group : groups) {
            forEach(task, cursor -> task.client().ownData().importedMessages(group, cursor, PAGE_SIZE), message -> {
                if (message.id().sequence() < oldest.getOrDefault(group, Long.MAX_VALUE)) {
                    out.message(message);
                }
            });
        }
    }

    /** Returns empty if the call fails with this code. */
    private static <T> Optional<T> unless(ErrorCode code, PeerTask task, CompletableFuture<T> call)
            throws InterruptedException {
        try {
            return Optional.of(task.await(call));
        } catch (PeerLinkException e) {
            if (e.code() != code) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static Optional<GroupMember> self(PeerTask task, String group) throws InterruptedException {
        return task.await(task.client().members(group)).stream()
                .filter(member -> member.peer().equals(task.client().name()))
                .findFirst();
    }

    private static <T> void forEach(
            PeerTask task, Function<String, CompletableFuture<Page<T>>> pages, Consumer<T> action)
            throws InterruptedException {
        String cursor = "";
        do {
            Page<T> page = task.await(pages.apply(cursor));
            page.items().forEach(action);
            cursor = page.cursor();
        } while (!cursor.isEmpty());
    }

    /** Returns the sequence of the oldest message, or the highest value if there is none. */
    private static long history(PeerTask task, String conversation, Consumer<HistoryMessage> action)
            throws InterruptedException {
        long oldest = Long.MAX_VALUE;
        long before = 0;
        do {
            // A former group is unknown once the messages of the membership are trimmed.
            HistoryPage page = unless(
                            ErrorCode.UNKNOWN_CONVERSATION,
                            task,
                            task.client().history(conversation, before, PAGE_SIZE))
                    .orElse(new HistoryPage(List.of(), false));
            List<HistoryMessage> messages = page.messages();
            for (int i = messages.size() - 1; i >= 0; i--) {
                action.accept(messages.get(i));
            }
            oldest = messages.isEmpty() ? oldest : messages.get(0).id().sequence();
            before = page.more() && !messages.isEmpty() ? oldest : 0;
        } while (before > 0);
        return oldest;
    }
}
