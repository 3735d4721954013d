package io.peerlink.integration.torture.client;

import io.peerlink.client.PeerLinkException;
import io.peerlink.integration.torture.history.Names;
import java.time.Duration;
import java.util.Iterator;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs a seeded mix of actions for one player on its own thread. The player stays in its home group for the whole run, and joins and leaves
 * others.
 */
final class Performance implements Runnable {
    private static final int ABSENCE_MS_MAX = 1_000;
    private static final int FLEET_MS = 20;

    private final Player player;
    private final ClientSettings settings;
    private final Random random;
    private final AtomicBoolean storm = new AtomicBoolean();
    private final Thread thread;
    private volatile boolean stopping;

    Performance(Player player, ClientSettings settings, int life) {
        this.player = player;
        this.settings = settings;
        this.random = new Random(settings.seed() * 1_000_003 + player.number() * 101L + life);
        this.thread = new Thread(this, "player-" + player.number());
    }

    /** Returns the group that the player creates or joins first. */
    private int home() {
        return player.number() % settings.cast().groups();
    }

    /** Attaches, and creates or joins the home group. */
    void enter(boolean reborn) {
        player.arrive();
        if (reborn) {
            player.recallGroups();
        }
        if (!player.groups().contains(home())) {
            player.create(home());
        }
        if (!player.groups().contains(home())) {
            player.join(home());
        }
    }

    void start() {
        thread.start();
    }

    /** Requests an immediate reconnect. */
    void reconnect() {
        storm.set(true);
    }

    /** Returns true once the requested reconnect has happened. */
    boolean isReconnected() {
        return !storm.get() || !thread.isAlive();
    }

    void stop() throws InterruptedException {
        stopping = true;
        thread.join();
    }

    /**
     * Records the stored history of the conversations assigned to this peer. Peer n covers group n, and its direct conversations with peers
     * n and above.
     */
    void noteStored() {
        int number = player.number();
        for (int other = number; other < settings.cast().peers(); other++) {
            player.noteStored(Names.direct(number, other));
        }
        if (number < settings.cast().groups()) {
            player.noteStored(Names.inGroup(number));
        }
    }

    Player player() {
        return player;
    }

    @Override
    public void run() {
        RateSender sender = new RateSender(player, settings, home());
        while (!stopping) {
            try {
                if (storm.get()) {
                    absent(false, Duration.ZERO);
                    storm.set(false);
                } else {
                    act(random.nextInt(1_000));
                }
                sender.sendFor(Duration.ofMillis(settings.paceMs()));
            } catch (PeerLinkException e) {
                // There was no leader for a minute. The harness reports that separately, so keep retrying until
                // stopped.
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(FLEET_MS));
            }
        }
    }

    private void act(int choice) {
        if (choice < 550) {
            player.sendTo(random.nextInt(settings.cast().peers()));
        } else if (choice < 800) {
            sendToSomeGroup();
        } else if (choice < 830) {
            player.join(otherGroup());
        } else if (choice < 850) {
            player.leave(otherGroup());
        } else if (choice < 855) {
            player.create(random.nextInt(settings.cast().groups()));
        } else if (choice < 985) {
            player.markRead();
        } else {
            absent(random.nextBoolean(), Duration.ofMillis(random.nextInt(ABSENCE_MS_MAX)));
        }
    }

    /** Usually sends to one of the player's groups. Sometimes it picks any group, which refuses a non-member. */
    private void sendToSomeGroup() {
        int group = random.nextInt(settings.cast().groups());
        if (random.nextInt(10) > 0) {
            Iterator<Integer> own = player.groups().iterator();
            for (int skip = random.nextInt(Math.max(1, player.groups().size())); own.hasNext(); skip--) {
                group = own.next();
                if (skip == 0) {
                    break;
                }
            }
        }
        player.sendToGroup(group);
    }

    /** Returns a group other than the home group, unless the run has only one group. */
    private int otherGroup() {
        int groups = settings.cast().groups();
        return groups == 1 ? home() : (home() + 1 + random.nextInt(groups - 1)) % groups;
    }

    private void absent(boolean settled, Duration time) {
        player.depart(settled);
        LockSupport.parkNanos(time.toNanos());
        player.arrive();
    }
}
