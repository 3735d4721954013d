package io.peerlink.integration.docs;

import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.WorkQueue;
import io.peerlink.client.Worker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** A dispatcher shares nine jobs among three workers, and learns the outcome of each. */
final class JobsExample {
    private JobsExample() {}

    static void run(Function<String, PeerLinkClient> connect, Consumer<String> out) {
        // [example]
        PeerLinkClient dispatcher = connect.apply("dispatcher");
        dispatcher
                .queue("squares")
                .create(QueueOptions.defaults().withMaxAttempts(2))
                .join();

        List<Worker> workers = new ArrayList<>();
        for (String name : List.of("worker-1", "worker-2", "worker-3")) {
            WorkQueue queue = connect.apply(name).queue("squares");
            queue.join().join();
            workers.add(queue.work(job -> {
                int number = Integer.parseInt(job.text()); // an exception fails the attempt
                out.accept(number + " squared is " + number * number); // returning confirms the job
            }));
        }

        List<MessageId> jobs = new ArrayList<>();
        for (String text : "1 2 3 4 5 6 7 8 nine".split(" ", -1)) {
            jobs.add(dispatcher.send(OutgoingMessage.text("squares", text)).id());
        }
        for (MessageId id : jobs) {
            try {
                out.accept(id + " done by " + dispatcher.track(id).worker().join());
            } catch (CompletionException e) {
                out.accept(String.valueOf(e.getCause())); // the worker, the attempt and the reason
            }
        }
        workers.forEach(Worker::close);
        // [example]
    }
}
