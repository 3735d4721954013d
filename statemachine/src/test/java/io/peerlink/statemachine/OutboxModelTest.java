package io.peerlink.statemachine;

import static io.peerlink.statemachine.OutboxModel.GROUP;
import static io.peerlink.statemachine.OutboxModel.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.QueueCommand.Action;
import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.Trim;
import io.peerlink.statemachine.OutboxModel.Message;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.StateView.RecipientState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random schedules, cancellations, retractions and erasures against {@link OutboxModel} and {@link ScheduleModel}, with small ticks,
 * late trim plans and restarts. To repeat one sequence, pass {@code -Dpeerlink.seed=N}.
 */
@ExtendWith(ScenarioExtension.class)
final class OutboxModelTest {
    private static final int ENTRIES = 250;
    private static final long RETENTION_MS = 600;
    private static final long LONG_MS = 1_000_000;
    /** The owner of the group and the queue. It never leaves and is never erased. */
    private static final String OWNER = "boss";

    private static final List<String> PEERS = List.of(OWNER, "p1", "p2", "p3", "p4");

    private final Scenario scenario;
    private final OutboxModel model = new OutboxModel();
    private final ScheduleModel schedules = new ScheduleModel(model);
    private final List<Batch> log = new ArrayList<>();
    private final List<Trim> plans = new ArrayList<>();
    private final Random random = new Random();
    private long counter;
    private boolean paused;
    private boolean caughtUp;

    /** A command, and the code that checks its outcome and updates the model. */
    private record Step(Command command, Consumer<Outcome> check) {
        Step(Command command) {
            this(command, outcome -> {});
        }
    }

    OutboxModelTest(Scenario scenario) {
        this.scenario = scenario;
    }

    static LongStream seeds() {
        return Seeds.first(3, 6);
    }

    @ParameterizedTest(name = "-Dpeerlink.seed={0}")
    @MethodSource("seeds")
    void behavesAsTheModelAndReplaysToTheSameTables(long seed, Scenario replica) {
        random.setSeed(seed);
        setUp();
        for (int entry = 0; entry < ENTRIES; entry++) {
            scenario.timeMs += random.nextInt(40);
            apply(randomEntry(entry > ENTRIES / 2));
            if (random.nextInt(100) == 0) {
                scenario.restart();
            }
        }
        scenario.timeMs += 5_000;
        apply(List.of(tick(100_000)));

        assertThat(caughtUp).isTrue();
        model.erased.forEach(peer -> assertThat(
                        scenario.view().erasures().erasure(peer).orElseThrow().state())
                .isEqualTo(ErasureView.ErasureState.DELETED));
        model.assertErased();
        assertThat(schedules.schedules).extracting(planned -> planned.state).contains(ScheduleView.State.SENT);
        assertThat(model.messages.stream().flatMap(message -> message.states.values().stream()))
                .contains(RecipientState.DELIVERED, RecipientState.CANCELLED);
        for (int index = 0; index < log.size(); index++) {
            replica.machine.apply(new LogPosition(1, index), log.get(index));
        }
        assertThat(replica.view().digest()).isEqualTo(scenario.view().digest());
    }

    private void setUp() {
        List<Step> steps = new ArrayList<>();
        for (String peer : PEERS) {
            steps.add(new Step(Commands.register(peer, Commands.key(peer))));
            steps.add(new Step(Commands.open(peer, Commands.key(peer), 0)));
            steps.add(new Step(
                    peer.equals(OWNER)
                            ? scenario.next(
                                    peer, Commands.createGroup(GROUP), QueueCommands.create(QUEUE, 1_000, 400, 50))
                            : scenario.next(peer, Commands.joinGroup(GROUP), Commands.joinGroup(QUEUE))));
        }
        apply(steps);
    }

    private void apply(List<Step> steps) {
        List<Command> commands = steps.stream().map(Step::command).toList();
        List<Outcome> outcomes =
                scenario.apply(commands.toArray(Command[]::new)).outcomes();
        log.add(Batch.newBuilder()
                .setFormat(scenario.format)
                .setTimeMs(scenario.timeMs)
                .addAllCommands(commands)
                .build());
        caughtUp = false;
        for (int i = 0; i < steps.size(); i++) {
            steps.get(i).check().accept(outcomes.get(i));
        }
        schedules.compare(scenario.view(), caughtUp);
        model.compare(scenario.view(), PEERS);
    }

    /** The model learns the recipients and the results of a tick only after the entry, so the commands that affect them come last. */
    private List<Step> randomEntry(boolean mayErase) {
        List<Step> steps = new ArrayList<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            randomStep().ifPresent(steps::add);
        }
        String peer = activePeer();
        int last = random.nextInt(100);
        if (last < 45) {
            steps.add(tick(random.nextBoolean() ? 1 + random.nextInt(30) : 1_000));
        } else if (last < 50 && !peer.equals(OWNER)) {
            boolean leaves = scenario.view().isMember(GROUP, peer);
            steps.add(new Step(scenario.next(peer, leaves ? Commands.leaveGroup(GROUP) : Commands.joinGroup(GROUP))));
        } else if (last < 53 && !peer.equals(OWNER) && mayErase && model.erased.size() < 3) {
            steps.add(new Step(OutboxCommands.eraseSelf(peer), outcome -> model.erased.add(peer)));
        }
        return steps;
    }

    private Optional<Step> randomStep() {
        String peer = activePeer();
        return switch (random.nextInt(16)) {
            case 0, 1, 2 -> Optional.of(send(peer));
            case 3, 4 -> Optional.of(schedule(peer));
            case 5 ->
                recent(schedules.schedules)
                        .filter(planned -> !model.erased.contains(planned.sender))
                        .map(planned -> new Step(
                                OutboxCommands.cancelSchedule(planned.sender, "", planned.id),
                                outcome -> schedules.cancel(planned, outcome)));
            case 6, 7 -> Optional.of(confirm(peer));
            case 8, 9, 10 ->
                recent(model.messages)
                        .filter(message -> !model.erased.contains(message.sender))
                        .map(this::withdraw);
            case 11 -> Optional.of(lease());
            case 12 ->
                recent(model.messages.stream().filter(job -> job.lease != 0).toList())
                        .map(this::settle);
            case 13 ->
                Optional.of(
                        random.nextInt(3) == 0
                                ? administer()
                                : new Step(scenario.next(peer, Commands.markRead(GROUP, 0))));
            default -> trim();
        };
    }

    private String activePeer() {
        return pick(PEERS.stream().filter(peer -> !model.erased.contains(peer)).toList());
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private <T> Optional<T> recent(List<T> all) {
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(pick(all.subList(Math.max(0, all.size() - (random.nextBoolean() ? 8 : 60)), all.size())));
    }

    private Request message(String to, long ttlMs) {
        return Commands.send(to, "body " + ++counter, ttlMs);
    }

    private String destination() {
        return pick(List.of(GROUP, QUEUE, pick(PEERS)));
    }

    private long ttlMs() {
        return random.nextInt(4) == 0 ? 1 + random.nextInt(300) : LONG_MS;
    }

    private Step send(String sender) {
        String to = destination();
        long ttlMs = ttlMs();
        Request batch = Commands.joined(Stream.generate(() -> message(to, ttlMs))
                        .limit(1 + random.nextInt(3))
                        .toList())
                .orElseThrow();
        return new Step(scenario.next(sender, batch), outcome -> {
            List<RequestResult> results = Scenario.results(outcome);
            for (int i = 0; i < results.size(); i++) {
                if (results.get(i) instanceof RequestResult.Sent sent) {
                    model.add(
                            sent.conversation(),
                            sent.firstMessageSequence(),
                            sender,
                            batch.getSendMessage().getBodies(i).toStringUtf8());
                }
            }
        });
    }

    private Step schedule(String sender) {
        long delayMs = random.nextInt(500);
        Request request = OutboxCommands.delayed(message(destination(), ttlMs()), delayMs);
        return new Step(scenario.next(sender, request), outcome -> {
            if (Scenario.results(outcome).get(0) instanceof RequestResult.Scheduled accepted) {
                assertThat(accepted.dueAtMs()).isEqualTo(scenario.timeMs + delayMs);
                schedules.schedules.add(new ScheduleModel.Planned(
                        sender, accepted.schedule(), request.getSendMessage(), accepted.dueAtMs()));
            }
        });
    }

    private Step confirm(String peer) {
        long upTo = Math.max(0, model.head(peer) - random.nextInt(6));
        return new Step(Commands.advance(peer, upTo), outcome -> model.confirm(peer, upTo));
    }

    private Step withdraw(Message message) {
        boolean retract = random.nextBoolean();
        String caller = Conversations.isDirect(message.conversation) || random.nextBoolean() ? message.sender : OWNER;
        Command command =
                OutboxCommands.command(OutboxCommands.withdrawal(caller, message.conversation, message.sequence)
                        .setRetract(retract));
        return new Step(command, outcome -> {
            if (outcome instanceof Outcome.Withdrawn) {
                model.withdraw(message, retract);
            } else {
                assertThat(outcome).isEqualTo(new Outcome.Refused(Rejection.UNKNOWN_MESSAGE));
                assertThat(scenario.view().trace(message.conversation, message.sequence, false, "", 1))
                        .isEmpty();
            }
        });
    }

    private Step lease() {
        long id = ++counter;
        return new Step(QueueCommands.lease(OWNER, QUEUE, id, 1 + random.nextInt(4)), outcome -> {
            Outcome.Leased leased = (Outcome.Leased) outcome;
            assertThat(paused && leased.exists())
                    .as("a lease from a paused queue")
                    .isFalse();
            model.lease(id, leased);
        });
    }

    private Step settle(Message job) {
        long id = job.lease;
        Action action = pick(List.of(Action.CONFIRM, Action.RELEASE, Action.REJECT, Action.RETURN));
        return new Step(
                QueueCommands.settle(OWNER, QUEUE, id, QueueCommands.result(action, job.sequence, 1)), outcome -> {
                    if (job.lease == id) {
                        assertThat(outcome).isEqualTo(new Outcome.JobsSettled(List.of()));
                        model.settle(job, action);
                    }
                });
    }

    private Step administer() {
        int jobs = (int) model.messages.stream().filter(Message::isJob).count();
        long last = 1L + random.nextInt(1 + jobs);
        boolean pauses = random.nextInt(3) == 0;
        return random.nextBoolean()
                ? new Step(QueueCommands.purgeWaiting(OWNER, QUEUE, last), outcome -> model.purgeWaiting(last))
                : new Step(QueueCommands.pause(OWNER, QUEUE, pauses), outcome -> paused = pauses);
    }

    private Step tick(int rowsMax) {
        return new Step(
                Commands.tick(RETENTION_MS, LONG_MS, rowsMax),
                outcome -> caughtUp = !((Outcome.Ticked) outcome).workLeft());
    }

    /** Applies the previous plan, so that other commands precede it, or else makes the next one. */
    private Optional<Step> trim() {
        if (!plans.isEmpty()) {
            return Optional.of(new Step(Commands.trim(plans.remove(0))));
        }
        TrimView trims = scenario.view().trims();
        TrimView.Plan plan = random.nextInt(4) == 0
                ? trims.expiries(ByteString.EMPTY, LONG_MS, 500)
                : trims.history(ByteString.EMPTY, scenario.timeMs - RETENTION_MS, 500);
        plan.command().ifPresent(plans::add);
        return Optional.empty();
    }
}
