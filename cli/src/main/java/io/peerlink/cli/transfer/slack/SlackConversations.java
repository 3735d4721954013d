package io.peerlink.cli.transfer.slack;

import io.peerlink.cli.transfer.file.InvalidLine;
import io.peerlink.cli.transfer.file.LineParser;
import io.peerlink.cli.transfer.slack.SlackConversation.Kind;
import io.peerlink.cli.transfer.slack.SlackLayout.Workspace;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the lists of conversations, and gives each one a group's name and its folders. Not thread-safe. */
final class SlackConversations {
    /** Bounds the memory. */
    private static final int MEMBERSHIPS_MAX = 5_000_000;

    private final SlackLayout layout;
    private final SlackLines lines;
    private final String prefix;
    private final Map<String, SlackConversation> byId = new LinkedHashMap<>();
    private final Map<String, String> publicNames = new HashMap<>();
    private final Set<String> groups = new HashSet<>();
    /** The id of the conversation whose messages each folder holds. */
    private final Map<String, String> folders = new HashMap<>();

    private long memberships;

    SlackConversations(SlackLayout layout, SlackLines lines, String prefix) {
        this.layout = layout;
        this.lines = lines;
        this.prefix = prefix;
    }

    /** @param admins the ids of the workspace's owners and admins */
    void read(Workspace workspace, Set<String> admins) {
        for (Kind kind : Kind.values()) {
            layout.readList(workspace, kind.list(), listed -> add(workspace, kind, listed, admins));
        }
    }

    private void add(Workspace workspace, Kind kind, SlackObject listed, Set<String> admins) {
        String id = listed.text("id").orElseThrow(() -> new InvalidLine("a conversation has no id"));
        SlackConversation conversation = byId.computeIfAbsent(id, _ -> create(workspace, kind, id, listed));
        for (String member : listed.texts("members")) {
            if (conversation.members().add(member.intern()) && ++memberships > MEMBERSHIPS_MAX) {
                throw new InvalidLine("the export has more than 5,000,000 memberships");
            }
            if (kind.isChannel() && admins.contains(member)) {
                conversation.admins().add(member);
            }
        }
        Stream.concat(Stream.of(id), listed.text("name").stream()).forEach(folder -> {
            var days = layout.takeDays(workspace, folder);
            String owner = days.isEmpty()
                    ? folders.get(workspace.path() + folder)
                    : folders.put(workspace.path() + folder, id);
            if (owner != null && !owner.equals(id)) {
                // Guessing could show a private channel's messages in a public one.
                throw new InvalidLine("the conversations " + owner + " and " + id + " both claim the folder "
                        + InvalidLine.quote(folder));
            }
            conversation.days().addAll(days);
        });
    }

    private SlackConversation create(Workspace workspace, Kind kind, String id, SlackObject listed) {
        Optional<String> name = kind.isChannel() ? listed.text("name") : Optional.empty();
        String start = prefix + (workspace.team().isEmpty() ? "" : workspace.team() + "-");
        String group = name.map(own -> (start + own).toLowerCase(Locale.ROOT))
                .filter(own -> LineParser.isName(start + name.orElseThrow()) && !groups.contains(own))
                .orElse((prefix + id).toLowerCase(Locale.ROOT));
        if (!groups.add(group)) {
            throw new InvalidLine("two conversations would get the name " + InvalidLine.quote(group));
        }
        if (kind == Kind.PUBLIC_CHANNEL) {
            name.ifPresent(own -> publicNames.put(id, own));
        }
        lines.omit("pins", listed.objects("pins").size());
        List<String> topics = Stream.of("topic", "purpose")
                .flatMap(field -> listed.object(field).text("value").stream())
                .filter(text -> kind.isChannel() && !text.isBlank())
                .distinct()
                .toList();
        lines.omit("purposes of channels that have a topic", topics.size() - 1L);
        boolean isOneOfSeveralTeams =
                !workspace.team().isEmpty() && layout.workspaces().size() > 2;
        return new SlackConversation(
                kind,
                group,
                kind.isChannel() ? name.orElse(id) + (isOneOfSeveralTeams ? " (" + workspace.team() + ")" : "") : "",
                topics.isEmpty() ? "" : topics.get(0),
                listed.flag("is_archived"),
                workspace.path() + kind.list(),
                new LinkedHashSet<>(),
                new HashSet<>(),
                new ArrayList<>());
    }

    /** Returns them in the order of their lists. */
    Collection<SlackConversation> all() {
        return byId.values();
    }

    /** Knows only public channels, because a text that names a private one also has readers who must not learn its name. */
    Optional<String> nameOf(String id) {
        return Optional.ofNullable(publicNames.get(id));
    }
}
