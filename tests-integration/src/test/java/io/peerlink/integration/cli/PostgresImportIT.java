package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.HistoryMessage;
import io.peerlink.client.MessageId;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's export command against a temporary PostgreSQL server, and imports its output. */
@Tag("parallel")
@Tag("extended")
final class PostgresImportIT {
    private static final String TEXT = "Zoë said:\n\"C:\\new\"\t| 👍";

    @Test
    void theManualsCommandKeepsEveryTextAndCopyCausesAWarning(@TempDir Path directory) throws Exception {
        Tools.require("pg_virtualenv", "psql");
        Matcher manual = Pattern.compile("(?s)```shell\n([^`]*psql[^`]*)```")
                .matcher(Files.readString(Distribution.checkout().resolve("docs/moving-in.md")));
        assertThat(manual.find()).isTrue();
        Files.writeString(directory.resolve("table.sql"), """
                create table messages (id bigint, ticket_id int, author_id int, created_at timestamptz, body text, parent_id bigint);
                insert into messages values (501, 7, 17, '2024-03-01 09:00:00.25+01', $$%s$$, null),
                                            (502, 7, 3, '2024-03-01 09:05:00+01', E'one\\ntwo', 501);
                \\copy (select json_build_object('type', 'message', 'group', 'copied', 'sender', 3, 'sent_at', created_at, 'text', body) from messages where id = 502) to copied.jsonl
                """.formatted(TEXT));
        ProcessBuilder postgres = new ProcessBuilder(
                "pg_virtualenv",
                "-t",
                "-i",
                "--encoding=UTF8 --no-sync",
                "sh",
                "-ec",
                "PGCLIENTENCODING=UTF8 psql -X -v ON_ERROR_STOP=1 -f table.sql\n" + manual.group(1));
        CommandResult.run(postgres, directory, new byte[0]).assertStatus(0);

        try (ImportSite site = new ImportSite()) {
            assertThat(run(site, directory, "history.jsonl").errors()).doesNotContain("warning");
            assertThat(run(site, directory, "copied.jsonl").errors()).contains("backslashes are doubled");

            List<HistoryMessage> messages =
                    site.client.chat().timeline("ticket-7").after(0, 10).join().messages();
            assertThat(messages).map(HistoryMessage::text).containsExactly(TEXT, "one\ntwo");
            assertThat(messages.get(0).sentAt()).isEqualTo(Instant.parse("2024-03-01T08:00:00.250Z"));
            assertThat(messages.get(1).inReplyTo()).isEqualTo(Optional.of(new MessageId("ticket-7", 1)));
        }
    }

    private static CommandResult run(ImportSite site, Path directory, String file) throws Exception {
        ProcessBuilder command =
                ShellProcess.prepare(List.of(site.address()), directory, "import", "--issuer", "shop", file);
        command.environment().put("PEERLINK_TOKEN", site.api.token());
        return CommandResult.run(command, directory, new byte[0]).assertStatus(0);
    }
}
