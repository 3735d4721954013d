package io.peerlink.cli.demo;

import io.peerlink.client.DeadLetter;
import io.peerlink.client.Job;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.WorkQueue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** The queue {@code thumbnails} with a producer and three workers. Some attempts fail, and some jobs become dead letters. */
final class Thumbnails {
    private static final String QUEUE = "thumbnails";
    private static final int WORKERS = 3;
    private static final int DEAD_LETTERS_MAX = 12;
    private static final Duration UPLOAD_INTERVAL = Duration.ofMillis(330);
    private static final Duration PURGE_INTERVAL = Duration.ofSeconds(5);

    /** Bounds the backlog if the user removes the workers. */
    private static final Duration JOB_TTL = Duration.ofHours(1);

    /** Longer than a job's three attempts, so that an archived image becomes a dead letter whose retry succeeds. */
    private static final Duration ARCHIVE_OUTAGE = Duration.ofSeconds(10);

    /** Each run of this many uploads has one image of each failing kind. */
    private static final int CYCLE = 240;

    private static final double TRANSIENT_FAILURE_RATE = 0.06;

    private final PeerLinkClient uploader;
    private int uploads;

    private Thumbnails(PeerLinkClient uploader) {
        this.uploader = uploader;
    }

    static void start(Script script) {
        PeerLinkClient uploader = script.service(
                "uploader", "Upload service", "Adds a thumbnail job for each simulated upload.", "service", "images");
        uploader.queue(QUEUE).create(QueueOptions.defaults().withMaxAttempts(3)).join();
        for (int number = 1; number <= WORKERS; number++) {
            WorkQueue queue = script.service(
                            "resizer-" + number,
                            "Resizer " + number,
                            "Works on the queue thumbnails.",
                            "worker",
                            "images")
                    .queue(QUEUE);
            queue.join().join();
            queue.work(Thumbnails::resize);
        }
        Thumbnails thumbnails = new Thumbnails(uploader);
        script.repeat("uploads", UPLOAD_INTERVAL, thumbnails::upload);
        script.repeat("purge", PURGE_INTERVAL, thumbnails::purgeOldDeadLetters);
    }

    private void upload() {
        int number = 4_000 + uploads;
        String image = switch (uploads++ % CYCLE) {
            case 0 -> "archive/IMG_" + number + ".jpg";
            case 3 -> "uploads/IMG_" + number + ".heic";
            case CYCLE / 2 -> "uploads/scan_" + number + ".tiff";
            default -> "uploads/IMG_" + number + ".jpg";
        };
        byte[] job = ("{\"image\":\"" + image + "\",\"width\":320}").getBytes(StandardCharsets.UTF_8);
        uploader.send(OutgoingMessage.bytes(QUEUE, job, "application/json").withTtl(JOB_TTL));
    }

    private static void resize(Job job) throws InterruptedException, IOException {
        Thread.sleep(ThreadLocalRandom.current().nextLong(200, 1_200));
        String task = job.text();
        if (task.contains(".heic")) {
            job.reject("unsupported image format: image/heic");
        } else if (task.contains(".tiff")) {
            job.reject("image too large: 19200 x 14400 pixels (limit 100 megapixels)");
        } else if (task.contains("archive/")
                && job.sentAt().plus(ARCHIVE_OUTAGE).isAfter(Instant.now())) {
            throw new IOException("archive storage returned HTTP 503");
        } else if (ThreadLocalRandom.current().nextDouble() < TRANSIENT_FAILURE_RATE) {
            throw new IOException("connection reset while downloading the image");
        }
    }

    private void purgeOldDeadLetters() {
        WorkQueue queue = uploader.queue(QUEUE);
        List<DeadLetter> letters = queue.deadLetters("", 0).join().items();
        for (DeadLetter letter : letters.subList(0, Math.max(0, letters.size() - DEAD_LETTERS_MAX))) {
            queue.purge(letter.message().id()).join();
        }
    }
}
