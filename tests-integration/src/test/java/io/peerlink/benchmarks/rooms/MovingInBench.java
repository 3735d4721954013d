package io.peerlink.benchmarks.rooms;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.client.BackEnd;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.integration.support.web.WebClient;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures imports, the feed, and the feed's cost for a send. Each part starts its own routers. */
public final class MovingInBench {
    private static final int MESSAGES_PER_ROOM = 20;
    private static final int AGENTS = 100;
    private static final int PAGE = 100;
    private static final int EDITS = 100_000;
    private static final int EDITS_IN_FLIGHT = 8;
    private static final int SEND_ROOMS = 1_000;
    private static final int SENDS_IN_FLIGHT = 50;
    private static final Duration SEND_PAUSE = Duration.ofMillis(20);

    private MovingInBench() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path scratch = Files.createTempDirectory("peerlink-moving-in");
        switch (arguments.length == 0 ? "" : arguments[0] + "/" + arguments.length) {
            case "import/2" -> measureImport(scratch, Integer.parseInt(arguments[1]));
            case "feed/1" -> measureFeed(scratch);
            case "send/2" -> measureSends(scratch, Path.of(arguments[1]));
            default -> {
                System.err.println("usage: moving-in import ROOMS | feed | send OTHER_DISTRIBUTION");
                System.exit(2);
            }
        }
        Files.delete(scratch);
    }

    private static void measureImport(Path scratch, int rooms) throws IOException, InterruptedException {
        Path file = scratch.resolve("history.jsonl");
        writeHistory(file, rooms);
        try (SupportDesk desk = new SupportDesk(LocalCluster.home(), scratch.resolve("cluster"))) {
            PeerLinkClient bystander = desk.user("bystander");
            Runnable send = () -> bystander.send(OutgoingMessage.text("bystander", "x".repeat(100)));
            new Timings().addFor(Duration.ofSeconds(15), send);
            long quietUntil = System.nanoTime() + Duration.ofSeconds(15).toNanos();
            Timings before = paced(send, () -> System.nanoTime() - quietUntil < 0);
            long start = System.nanoTime();
            Process command = desk.startImport(file);
            Timings during = paced(send, command::isAlive);
            if (command.waitFor() != 0) {
                throw new IllegalStateException("the import failed");
            }
            System.out.printf(
                    "%,d messages in %,d rooms: %.0f s; another user's sends before and during: p50 %.1f and %.1f ms, p99 %.1f and %.1f ms, max %.0f and %.0f ms%n",
                    rooms * MESSAGES_PER_ROOM,
                    rooms,
                    (System.nanoTime() - start) / 1e9,
                    before.ms(0.5),
                    during.ms(0.5),
                    before.ms(0.99),
                    during.ms(0.99),
                    before.ms(1),
                    during.ms(1));
        } finally {
            Files.delete(file);
        }
    }

    private static Timings paced(Runnable call, BooleanSupplier condition) {
        Timings timings = new Timings();
        while (condition.getAsBoolean()) {
            timings.add(call);
            LockSupport.parkNanos(SEND_PAUSE.toNanos());
        }
        return timings;
    }

    /** Each room has a customer of its own, who is its member, and one of the agents. The lines are in the order of time, so the rooms interleave. */
    private static void writeHistory(Path file, int rooms) throws IOException {
        Random random = new Random(1);
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int number = 0; number < rooms * MESSAGES_PER_ROOM; number++) {
                int room = number % rooms;
                String group = "ticket-" + Integer.toHexString(room * 0x9e3779b1);
                if (number < rooms) {
                    out.write("{\"type\":\"member\",\"group\":\"" + group + "\",\"user\":\"customer-" + room + "\"}\n");
                }
                byte[] noise = new byte[75];
                random.nextBytes(noise);
                out.write(
                        "{\"type\":\"message\",\"group\":\"%s\",\"sender\":\"%s\",\"sent_at\":\"%s\",\"text\":\"%s\"}\n"
                                .formatted(
                                        group,
                                        number / rooms % 2 == 0 ? "customer-" + room : "agent-" + room % AGENTS,
                                        Instant.ofEpochSecond(1_600_000_000L + number),
                                        Base64.getEncoder().encodeToString(noise)));
            }
        }
    }

    /** Only one of two equal feeds gets the edits, so the other one shows any change in the machine's speed. */
    private static void measureFeed(Path scratch) {
        try (SupportDesk desk = new SupportDesk(LocalCluster.home(), scratch.resolve("cluster"))) {
            Runnable edited = pageOfChanges(desk, SupportDesk.ISSUER);
            Runnable untouched = pageOfChanges(desk, SupportDesk.OTHER_ISSUER);
            comparePages("warm-up", edited, untouched, 5_000);
            comparePages("before the edits", edited, untouched, 1_000);
            PeerLinkClient author = desk.backEnd(SupportDesk.ISSUER);
            MessageId message = author.send(OutgoingMessage.text(SupportDesk.ISSUER + "-0", "first"))
                    .id();
            for (int edit = 0; edit < EDITS; edit += EDITS_IN_FLIGHT) {
                IntStream.range(edit, edit + EDITS_IN_FLIGHT)
                        .mapToObj(number -> author.chat().edit(message, "text " + number))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
            comparePages("after the edits", edited, untouched, 1_000);
        }
    }

    private static Runnable pageOfChanges(SupportDesk desk, String issuer) {
        WebClient api = desk.web(issuer);
        String path = "/v1/issuers/" + issuer;
        String cursor = api.get(path + "/changes?after=now").text("cursor");
        IntStream.range(0, PAGE)
                .forEach(room ->
                        api.put(path + "/groups/" + issuer + "-" + room, "{}").expect(200));
        return () -> api.get(path + "/changes?limit=1000&after=" + cursor).expect(200);
    }

    private static void comparePages(String label, Runnable edited, Runnable untouched, int pages) {
        Timings ofEdited = new Timings();
        Timings ofUntouched = new Timings();
        for (int page = 0; page < pages; page++) {
            ofEdited.add(edited);
            ofUntouched.add(untouched);
        }
        System.out.printf(
                "a page of %d groups, %s: p50 %.2f ms; %.2f ms in the other feed%n",
                PAGE, label, ofEdited.ms(0.5), ofUntouched.ms(0.5));
    }

    /** Both clusters get the same sends at the same time. Each send goes to another room, so that each moves a row of the feed. */
    private static void measureSends(Path scratch, Path otherHome) {
        try (SupportDesk own = new SupportDesk(LocalCluster.home(), scratch.resolve("own"));
                SupportDesk other = new SupportDesk(otherHome, scratch.resolve("other"))) {
            List<PeerLinkClient> senders =
                    Stream.of(own, other).map(MovingInBench::senderInRooms).toList();
            sendFor(Duration.ofMinutes(2), senders);
            Duration ownBefore = own.routersCpuTime();
            Duration otherBefore = other.routersCpuTime();
            long sends = sendFor(Duration.ofMinutes(1), senders);
            double ownUs = own.routersCpuTime().minus(ownBefore).toNanos() / 1e3 / sends;
            double otherUs = other.routersCpuTime().minus(otherBefore).toNanos() / 1e3 / sends;
            System.out.printf(
                    "%,d sends: %.0f µs of the routers' CPU time each, and %.0f µs in the other distribution; ratio %.2f%n",
                    sends, ownUs, otherUs, ownUs / otherUs);
        }
    }

    private static PeerLinkClient senderInRooms(SupportDesk desk) {
        PeerLinkClient sender = desk.user("sender");
        BackEnd backEnd = desk.backEnd(SupportDesk.ISSUER).backEnd(SupportDesk.ISSUER);
        for (int room = 0; room < SEND_ROOMS; room++) {
            backEnd.putGroup(
                            "room-" + room,
                            List.of("sender", backEnd.putUser("user-" + room).join()))
                    .join();
        }
        return sender;
    }

    private static long sendFor(Duration duration, List<PeerLinkClient> senders) {
        int sends = 0;
        for (long end = System.nanoTime() + duration.toNanos(); System.nanoTime() - end < 0; sends += SENDS_IN_FLIGHT) {
            List<OutgoingMessage> messages = IntStream.range(sends, sends + SENDS_IN_FLIGHT)
                    .mapToObj(number -> OutgoingMessage.text("room-" + number % SEND_ROOMS, "x".repeat(100)))
                    .toList();
            senders.stream()
                    .flatMap(sender -> messages.stream().map(sender::sendAsync))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        return sends;
    }
}
