package io.peerlink.server.dispatch;

import io.peerlink.relay.v1.LinkMessage;
import io.peerlink.relay.v1.WaitingWorkers;
import io.peerlink.server.link.LinkHandler;
import io.peerlink.server.link.RouterLinks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Exchanges the first places of each waiting line with the other routers. A new link carries all lines. On a busy link, reports wait. */
public final class WaiterExchange implements LinkHandler, JobWaiters.Others {
    private static final long RETRY_MS = 100;

    private final JobWaiters waiters;
    private final RouterLinks links;
    private final Set<String> changed = ConcurrentHashMap.newKeySet();
    /** By router: the queues whose line it has not been sent. Link thread only. */
    private final Map<String, Set<String>> unsent = new HashMap<>();

    private boolean retrying;

    private WaiterExchange(JobWaiters waiters, RouterLinks links) {
        this.waiters = waiters;
        this.links = links;
    }

    public static void start(String self, JobWaiters waiters, RouterLinks links) {
        WaiterExchange exchange = new WaiterExchange(waiters, links);
        waiters.shareThrough(self, exchange);
        links.add(exchange);
    }

    @Override
    public void changed(String queue) {
        if (changed.add(queue)) {
            links.thread().execute(() -> {
                changed.remove(queue);
                unsent.values().forEach(queues -> queues.add(queue));
                send();
            });
        }
    }

    @Override
    public void after(long millis, Runnable task) {
        links.thread().after(millis, task);
    }

    private void send() {
        unsent.keySet().removeIf(router -> !links.isOpen(router));
        unsent.forEach((router, queues) ->
                queues.removeIf(queue -> links.hasRoom(router) && links.send(router, describe(queue))));
        if (!retrying && unsent.values().stream().anyMatch(queues -> !queues.isEmpty())) {
            retrying = true;
            after(RETRY_MS, () -> {
                retrying = false;
                send();
            });
        }
    }

    private LinkMessage.Builder describe(String queue) {
        WaitingWorkers.Builder line = WaitingWorkers.newBuilder().setQueue(queue);
        waiters.firstPlaces(queue)
                .forEach(place ->
                        line.addWorkersBuilder().setTicket(place.ticket()).setJobsMax(place.jobsMax()));
        return LinkMessage.newBuilder().setWaitingWorkers(line.setLastTicket(waiters.lastTicket()));
    }

    @Override
    public void onOpened(String router) {
        unsent.put(router, waiters.queues());
        send();
    }

    @Override
    public void onMessage(String router, LinkMessage message, Consumer<LinkMessage.Builder> respond) {
        if (message.hasWaitingWorkers()) {
            WaitingWorkers line = message.getWaitingWorkers();
            List<JobWaiters.Place> places = line.getWorkersList().stream()
                    .map(worker -> new JobWaiters.Place(worker.getTicket(), router, worker.getJobsMax()))
                    .toList();
            waiters.reported(line.getQueue(), router, places, line.getLastTicket());
        }
    }

    @Override
    public void onLost(String router) {
        waiters.lost(router);
    }
}
