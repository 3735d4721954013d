package io.peerlink.integration.torture.nemesis;

import io.peerlink.integration.torture.environment.Environment.Need;
import io.peerlink.integration.torture.nemesis.Proxies.Line;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Makes the proxies disrupt either the client connections or the Raft connections. */
final class ProxyFault implements Fault {
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Effect effect;
    private Random again = new Random(0);
    private long injectedNanos;
    private Line line = Line.CLIENT;
    private long before;
    private long hit;

    ProxyFault(Effect effect) {
        this.effect = effect;
    }

    enum Effect {
        /** Every connection that is in use is reset at once, on both sides. */
        RESET_CONNECTIONS("") {
            @Override
            long inject(Proxies proxies, Line line, Random random) {
                return proxies.order(line, "reset", 0);
            }
        },
        /** Bytes are delayed in one or both directions. */
        DELAYED_BYTES("delayed") {
            @Override
            long inject(Proxies proxies, Line line, Random random) {
                int choice = random.nextInt(3);
                long millis = 20L + random.nextInt(line == Line.CLIENT ? 1_500 : 400);
                proxies.order(line, "delay-down", choice == 1 ? 0 : millis);
                return proxies.order(line, "delay-up", choice == 0 ? 0 : millis);
            }
        },
        /** Some active connections are half-closed: one side sees the end of the stream, and can still send. */
        HALF_CLOSED("") {
            @Override
            long inject(Proxies proxies, Line line, Random random) {
                return proxies.order(line, "half-close", 0);
            }
        },
        /** Some active connections silently drop all bytes in one direction. */
        ONE_WAY_CONNECTIONS("one-way") {
            @Override
            long inject(Proxies proxies, Line line, Random random) {
                return proxies.order(line, "silence", 0);
            }
        },
        /** All connections are reopened, and their first bytes are delayed so that later connections overtake earlier ones. */
        OVERTAKING_CONNECTIONS("overtaken") {
            @Override
            long inject(Proxies proxies, Line line, Random random) {
                proxies.order(line, "hold", 500 + random.nextInt(4_000));
                return proxies.order(line, "reset", 0);
            }
        },
        /**
         * Followers receive the leader's entries, but their responses are lost. The connections are then reset, before an election starts.
         */
        LOST_ANSWERS("one-way") {
            @Override
            Line line(Random random) {
                return Line.RAFT;
            }

            @Override
            long inject(Proxies proxies, Line line, Random random) {
                return proxies.order(line, "silence-down", 0);
            }

            @Override
            Duration hold(Random random) {
                return Duration.ofMillis(50 + random.nextInt(300));
            }
        };

        private final String counter;

        Effect(String counter) {
            this.counter = counter;
        }

        Line line(Random random) {
            return random.nextInt(3) > 0 ? Line.CLIENT : Line.RAFT;
        }

        /** Ranges from less than an election timeout to long enough for clients to change routers. */
        Duration hold(Random random) {
            return Duration.ofMillis(500 + random.nextInt(6_000));
        }

        /** Returns the number of affected connections. 0 means that the caller must retry. */
        abstract long inject(Proxies proxies, Line line, Random random);

        /** Returns the counter that proves the effect. An effect without a counter is proven by its affected connections. */
        private long count(Proxies proxies, Line line) {
            return counter.isEmpty() ? 1 : proxies.order(line, counter, 0);
        }
    }

    @Override
    public String name() {
        return effect.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public Optional<Need> needs() {
        return Optional.of(Need.PROXY);
    }

    @Override
    public void inject(Stage stage, Random random) {
        again = random;
        boolean alone = stage.cluster().routers().size() == 1;
        line = alone ? Line.CLIENT : effect.line(random);
        before = effect.counter.isEmpty() ? 0 : effect.count(stage.proxies(), line);
        Waiting.until("connections are in use", Stage.RECOVERY_LIMIT, () -> {
            hit = effect.inject(stage.proxies(), line, random);
            return hit > 0;
        });
        injectedNanos = System.nanoTime();
        System.out.printf("%s: %d of %s%n", name(), hit, line);
    }

    /** Verifies the effect. If the connections happened to reopen in their original order, it injects the fault again. */
    @Override
    public boolean verify(Stage stage) {
        boolean shown = effect.count(stage.proxies(), line) > before;
        if (!shown && System.nanoTime() - injectedNanos > AGAIN_NANOS) {
            injectedNanos = System.nanoTime();
            effect.inject(stage.proxies(), line, again);
        }
        return shown;
    }

    @Override
    public Duration hold(Random random) {
        return effect.hold(random);
    }

    @Override
    public void heal(Stage stage) {
        stage.proxies().order(line, "mend", 0);
    }
}
