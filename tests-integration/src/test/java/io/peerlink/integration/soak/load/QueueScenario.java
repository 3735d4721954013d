package io.peerlink.integration.soak.load;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;

/** A queue is created, sees every end of a job, and is deleted. The resident queue gets jobs with a new order key. */
final class QueueScenario {
    private final Residents residents;
    private final long round;
    private final Actor producer;
    private final Actor worker;
    private final String name;
    private final String queue;

    QueueScenario(Residents residents, long round) {
        this.residents = residents;
        this.round = round;
        producer = residents.backEnd().at(residents.router(round));
        worker = residents.roamer().at(residents.router(round + 1));
        name = "jobs-" + round;
        queue = "queues/" + name;
    }

    void run() {
        producer.send(Residents.WORK, "order_key=key-" + round);
        producer.send(Residents.WORK, "order_key=key-" + round);
        producer.schedule(Residents.WORK, "1s");
        producer.post("queues", Map.of("name", name, "max_attempts", 2, "lease", "10s", "backoff", "1s"));
        try {
            worker.post(queue + "/join");
            residents.census().add(Census.Item.QUEUE, name);
            residents.census().addMembers(name, producer, worker);
            runJobs();
            leaveJobs();
        } finally {
            producer.delete(queue);
        }
    }

    private void runJobs() {
        producer.send(name, "order_key=a");
        producer.send(name, "order_key=a");
        Lease first = lease();
        worker.post(first.path() + "/extend");
        settle(first, "confirm");
        settle(lease(), "release");
        settle(lease(), "reject");
        producer.post(Actor.message(name, producer.send(name)) + "/cancel");
        producer.get(queue);
        if (round % 2 == 0) {
            producer.delete(queue + "/dead");
        }
    }

    /** A lease, a blocked job, a waiting job and a scheduled job must end with the queue. */
    private void leaveJobs() {
        producer.send(name, "order_key=b");
        producer.send(name, "order_key=b");
        lease();
        producer.send(name);
        producer.schedule(name, "5s");
    }

    private record Lease(String path, String job) {}

    private void settle(Lease lease, String result) {
        List<String> jobs = List.of(lease.job());
        worker.post(
                lease.path() + "/" + result,
                result.equals("confirm") ? Map.of("jobs", jobs) : Map.of("jobs", jobs, "reason", "it did not work"));
    }

    private Lease lease() {
        JsonObject lease = worker.post(queue + "/leases?max=1&wait=20s&instance=round-" + round);
        return new Lease(
                queue + "/leases/" + lease.get("lease").getAsString(),
                lease.getAsJsonArray("jobs").get(0).getAsJsonObject().get("id").getAsString());
    }
}
