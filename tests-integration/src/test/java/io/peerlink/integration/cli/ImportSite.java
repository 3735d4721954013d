package io.peerlink.integration.cli;

import com.google.gson.JsonObject;
import io.peerlink.cli.transfer.apply.Importer;
import io.peerlink.cli.transfer.export.IssuerExport;
import io.peerlink.cli.transfer.file.ImportFile;
import io.peerlink.cli.transfer.file.Progress;
import io.peerlink.cli.transfer.slack.SlackExport;
import io.peerlink.client.BackEnd;
import io.peerlink.client.FollowStore;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.testkit.internal.EmbeddedRouter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A router with the back end of the issuer "shop", which imports and exports in the test's JVM. In lines, single quotes stand for double quotes. */
final class ImportSite implements AutoCloseable {
    static final TestIssuer SHOP = new TestIssuer("shop");

    private final EmbeddedRouter router;
    final WebClient api;
    final PeerLinkClient client;
    final BackEnd backEnd;
    /** The notes of the last import. */
    final List<String> notes = new ArrayList<>();

    InstantSource exportClock = InstantSource.system();

    ImportSite() {
        this("");
    }

    ImportSite(String issuerSettings) {
        router = EmbeddedRouter.start(
                SHOP.config(issuerSettings), "retention.max = 3650d", "tick = 100ms", "limits.sends-per-second = 0");
        WebClient operator = WebClient.of(router.webAddress());
        api = operator.register("api");
        operator.put("/v1/peers/api/grant", "{'issuer':'shop'}").expect(204);
        client = PeerLinkClient.builder()
                .servers(router.address())
                .token(ApiToken.of(api.token()))
                .build();
        client.connect();
        backEnd = client.backEnd("shop");
    }

    String address() {
        return router.address();
    }

    /** Returns a message line with these further fields. */
    static String message(String group, String sender, int second, String fields) {
        return "{'type':'message','group':'%s','sender':'%s','sent_at':'%s',%s}"
                .formatted(group, sender, Instant.ofEpochSecond(1_600_000_000 + second), fields);
    }

    static String member(String group, String user) {
        return "{'type':'member','group':'%s','user':'%s'}".formatted(group, user);
    }

    /** Returns the number of messages that the import stored. */
    long importLines(String... lines) {
        byte[] text = String.join("\n", lines).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return importFile(file -> file.read(new ByteArrayInputStream(text)));
    }

    /** Like {@link #importLines}. */
    long importSlack(Path export, SlackExport.Settings settings) throws IOException {
        try (SlackExport slack = new SlackExport(export, settings)) {
            return importFile(file -> file.read(slack));
        }
    }

    private long importFile(Consumer<ImportFile> read) {
        notes.clear();
        Progress progress = new Progress(notes::add, Duration.ofHours(1));
        try (ImportFile file = new ImportFile(progress)) {
            read.accept(file);
            return Importer.run(client, "shop", file, progress);
        }
    }

    /** Exports what has changed since the last export with this store. */
    List<JsonObject> export(FollowStore store) {
        List<JsonObject> lines = new ArrayList<>();
        Duration byDefault = backEnd.retention().join().byDefault();
        backEnd.catchUp(store, new IssuerExport(backEnd, exportClock, "api", byDefault, false, lines::add, notes::add))
                .ended()
                .join();
        return lines;
    }

    /** Imports what {@code peerlink export --issuer} writes at another site. */
    void moveFrom(ImportSite old) {
        StringBuilder text = new StringBuilder();
        IssuerExport export = new IssuerExport(
                old.backEnd,
                exportClock,
                "api",
                old.backEnd.retention().join().byDefault(),
                false,
                line -> text.append(line).append('\n'),
                notes::add);
        export.writeIssuer();
        old.backEnd.catchUp(IssuerExport.withoutState(), export).ended().join();
        export.writeOtherUsers();
        importFile(file -> file.read(new ByteArrayInputStream(text.toString().getBytes(StandardCharsets.UTF_8))));
    }

    /** Returns the lines of a complete export that contain the text. */
    List<String> exported(String text) {
        return export(IssuerExport.withoutState()).stream()
                .map(line -> line.toString().replace('"', '\''))
                .filter(line -> line.contains(text))
                .toList();
    }

    @Override
    public void close() {
        client.close();
        router.close();
    }
}
