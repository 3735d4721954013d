package io.peerlink.server.raft.node;

import io.peerlink.log.v1.Batch;
import io.peerlink.server.raft.AppliedState;
import io.peerlink.server.raft.AppliedWaiters;
import io.peerlink.server.raft.ApplyObserver;
import io.peerlink.server.raft.Checkpoints;
import io.peerlink.server.raft.Commands;
import io.peerlink.server.raft.FatalFault;
import io.peerlink.server.raft.Halt;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.RaftCounts;
import io.peerlink.server.raft.RaftObserver;
import io.peerlink.server.raft.node.InFlightBatches.InFlight;
import io.peerlink.server.raft.replication.ExpeditedRouters;
import io.peerlink.server.raft.replication.PendingTruncations;
import io.peerlink.server.raft.snapshot.CheckpointVerifier;
import io.peerlink.server.raft.snapshot.IncomingCheckpoint;
import io.peerlink.server.raft.snapshot.PreparedCheckpoint;
import io.peerlink.server.raft.snapshot.SnapshotStorage;
import io.peerlink.server.raft.storage.FinishedPurge;
import io.peerlink.server.raft.storage.LogEntries;
import io.peerlink.server.raft.storage.RaftConfigBackup;
import io.peerlink.server.raft.storage.StoredLog;
import io.peerlink.server.raft.transport.RaftMembers;
import io.peerlink.statemachine.ApplyResult;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.UnsupportedFormatException;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointException;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import io.peerlink.statemachine.snapshot.DamagedFileException;
import io.peerlink.statemachine.store.StoreException;
import io.peerlink.statemachine.store.StoreUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts PeerLink's state machine to Ratis. Applying, reinitializing, closing and publishing checkpoints run on Ratis' apply thread. Any
 * thread may call {@link #prepareCheckpoint} and {@link #read}, which hold a read lock that keeps the database open.
 *
 * <p>An exception during apply means that this router cannot follow the log. Ratis would close the division and leave the JVM running, so
 * this class halts the process instead.
 */
public final class ReplicatedStateMachine extends BaseStateMachine implements Checkpoints {
    private static final Logger LOGGER = LoggerFactory.getLogger(ReplicatedStateMachine.class);

    private static final long SLOW_CHECKPOINT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** With fewer cores, a writer thread would compete with apply, replication and the clients. */
    private static final int WRITER_THREAD_CORES_MIN = 4;

    private final Path liveDirectory;
    private final Path nextDirectory;
    private final RaftConfigBackup configBackup;
    private final FinishedPurge finishedPurge;
    private final InFlightBatches inFlight;
    private final RaftObserver listener;
    private final Halt halt;
    private final Consumer<RaftStorage> onStorageOpened;
    private final CheckpointVerifier verifier;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "table-writer");
        thread.setDaemon(true);
        return thread;
    });
    private final SnapshotStorage snapshots = new SnapshotStorage(System::nanoTime);
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private @Nullable Path configuration;
    private @Nullable StateMachine state;
    private final AtomicLong openings = new AtomicLong();
    private final RaftCounts counts = new RaftCounts();
    private final PreparedCheckpoint prepared = new PreparedCheckpoint();
    private final FollowerApplyBatcher applyBatcher = new FollowerApplyBatcher();
    private final PendingTruncations truncations = new PendingTruncations();
    private final AppliedWaiters waiters = new AppliedWaiters();
    private final ExpeditedRouters expedited = new ExpeditedRouters(System::nanoTime);
    private volatile AppliedState appliedState = AppliedState.NONE;
    private volatile ApplyObserver applyListener = new ApplyObserver() {};
    private volatile Runnable afterEntry = () -> {};
    private volatile Runnable onLeadershipChange = () -> {};

    /**
     * @param onStorageOpened called before Ratis reads its log and its vote
     * @param halt called if the log cannot be written or applied
     */
    public ReplicatedStateMachine(
            Path dataDirectory,
            InFlightBatches inFlight,
            RaftObserver listener,
            Consumer<RaftStorage> onStorageOpened,
            Halt halt) {
        this.onStorageOpened = onStorageOpened;
        this.liveDirectory = dataDirectory.resolve("live");
        this.nextDirectory = dataDirectory.resolve("next-checkpoint");
        this.configBackup = RaftConfigBackup.in(dataDirectory);
        this.finishedPurge = new FinishedPurge(dataDirectory);
        this.inFlight = inFlight;
        this.listener = listener;
        this.halt = halt;
        this.verifier = new CheckpointVerifier(dataDirectory, halt);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        super.initialize(server, groupId, storage);
        onStorageOpened.accept(storage);
        snapshots.init(storage);
        // Remove leftovers of a crash. RocksDB uses the .tmp suffix while it creates a checkpoint.
        CheckpointFiles.delete(nextDirectory);
        CheckpointFiles.delete(nextDirectory.resolveSibling(nextDirectory.getFileName() + ".tmp"));
        configuration = new StoredLog(storage.getStorageDir().getCurrentDir().toPath()).configuration();
        getLifeCycle().startAndTransition(() -> openNewest(verifier::verifyAtStart));
    }

    private void openNewest(Consumer<Checkpoint> verification) {
        Optional<Checkpoint> newest = snapshots.refresh();
        newest.ifPresent(verification);
        // Ratis does not sync a received checkpoint, and later checkpoints rely on its table files being durable.
        newest.ifPresent(Checkpoint::sync);
        lock.writeLock().lock();
        try {
            closeState();
            openings.incrementAndGet();
            state = StateMachine.open(liveDirectory, newest.orElse(null));
            // A received checkpoint may be the backup from which the cluster was restored.
            publish(state.view(), openings.get() == 1);
            if (Runtime.getRuntime().availableProcessors() >= WRITER_THREAD_CORES_MIN) {
                state.writeOn(writer);
            }
        } finally {
            lock.writeLock().unlock();
        }
        setLastAppliedTermIndex(newest.map(Checkpoint::position)
                .map(position -> TermIndex.valueOf(position.term(), position.index()))
                .orElse(TermIndex.INITIAL_VALUE));
        applyListener.onStateOpened();
        waiters.advance(appliedIndex());
        LOGGER.info(
                "state opened {}",
                newest.map(found -> "from checkpoint " + found.directory())
                        .orElse("without a checkpoint; the log is replayed from its start"));
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        awaitBatch(entry.getIndex());
        long start = System.nanoTime();
        try {
            InFlight own = inFlight.find(entry.getStateMachineLogEntry());
            Batch batch = own != null ? own.batch() : LogEntries.batch(entry);
            LogPosition position = new LogPosition(entry.getTerm(), entry.getIndex());
            ApplyResult result = open().apply(position, batch, outcomes -> {
                if (own != null) {
                    own.decided(outcomes);
                }
                applyListener.onDecided(outcomes);
            });
            publish(open().view(), true);
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            applyListener.onApplied(result);
            listener.onApplied(result.effects());
            inFlight.written(entry.getStateMachineLogEntry(), result.outcomes());
            waiters.advance(entry.getIndex());
            afterEntry.run();
            prepared.applied(entry.getStateMachineLogEntry().getLogData().size());
            long nanos = System.nanoTime() - start;
            applyBatcher.applied(nanos);
            counts.applied(Commands.count(batch), nanos);
        } catch (UnsupportedFormatException e) {
            throw cannotApply(String.valueOf(e.getMessage()), e);
        } catch (Throwable t) {
            throw cannotApply("cannot apply log entry " + entry.getTerm() + ":" + entry.getIndex(), t);
        }
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    /** Ratis calls this on the apply thread for an entry without commands. */
    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        super.notifyTermIndexUpdated(term, index);
        waiters.advance(index);
        afterEntry.run();
    }

    private void publish(StateView view, boolean knowsEpoch) {
        appliedState = new AppliedState(
                view.applied().index(),
                knowsEpoch ? OptionalLong.of(view.epoch()) : OptionalLong.empty(),
                view.clusterFormat(),
                view.clockMs());
    }

    AppliedState appliedState() {
        return appliedState;
    }

    void listen(ApplyObserver observer) {
        applyListener = observer;
    }

    /** Sets the task that follows each applied entry. It must not block. */
    void afterEntry(Runnable task) {
        afterEntry = task;
    }

    /** Sets the task that runs when a leader becomes known or this router stops leading. It must not block. */
    void onLeadershipChange(Runnable task) {
        onLeadershipChange = task;
    }

    AppliedWaiters waiters() {
        return waiters;
    }

    ExpeditedRouters expedited() {
        return expedited;
    }

    /** Halts the router. If the halt returns, the exception stops Ratis from applying later entries. */
    private IllegalStateException cannotApply(String reason, Throwable cause) {
        if (cause instanceof StoreException || cause instanceof CheckpointException) {
            verifier.suspectDamage();
        }
        halt.halt(FatalFault.CANNOT_APPLY, reason, cause);
        return new IllegalStateException(reason, cause);
    }

    /** No published checkpoint has the file yet, so the next start rebuilds its rows from the log. */
    private IllegalStateException cannotCheckpoint(DamagedFileException finding) {
        return cannotApply("cannot take a checkpoint: " + finding.getMessage(), finding);
    }

    CheckpointVerifier verifier() {
        return verifier;
    }

    private void awaitBatch(long index) {
        try {
            RaftServer.Division division = getServer().join().getDivision(getGroupId());
            applyBatcher.await(
                    index,
                    () -> (division.getInfo().isFollower() || division.getInfo().isListener())
                            && !expedited.contains(RaftMembers.routerId(getId())),
                    division.getRaftLog()::getLastCommittedIndex);
        } catch (IOException e) {
            // The division is closing, so apply the remaining entries immediately.
            LOGGER.debug("applying without a batch delay", e);
        }
    }

    /** Ends a follower's batch delay, because it has a client or may soon become the leader. Any thread may call this. */
    void flushApplyBatch() {
        applyBatcher.flush();
    }

    /**
     * Publishes the prepared checkpoint, which is slightly behind the applied index. If none is prepared or it is too old for a request,
     * takes a new one. Runs on the apply thread.
     *
     * @return -1, because Ratis would purge the log up to any other index, regardless of what followers need; {@link DiskCleanup} purges it
     *     instead
     */
    @Override
    public long takeSnapshot() throws IOException {
        TermIndex applied = getLastAppliedTermIndex();
        if (applied.getIndex() < 0) {
            return -1;
        }
        long start = System.nanoTime();
        try {
            Checkpoint checkpoint =
                    prepared.take(newestIndex(), snapshots.directory()).orElseGet(() -> checkpointNow(applied));
            snapshots.announce(checkpoint);

            long nanos = System.nanoTime() - start;
            counts.checkpointed(nanos);
            String taken = "checkpoint {} taken; apply paused for {} ms";
            if (nanos > SLOW_CHECKPOINT_NANOS) {
                LOGGER.info(taken, checkpoint.position(), nanos / 1_000_000);
            } else {
                LOGGER.debug(taken, checkpoint.position(), nanos / 1_000_000);
            }
            return -1;
        } catch (DamagedFileException e) {
            throw cannotCheckpoint(e);
        } catch (RuntimeException e) {
            throw new IOException("no checkpoint at " + applied, e);
        }
    }

    private Checkpoint checkpointNow(TermIndex applied) {
        Checkpoint made =
                open().checkpoint(snapshots.directory(), new LogPosition(applied.getTerm(), applied.getIndex()));
        prepared.markAllCovered();
        return made;
    }

    @Override
    public long demand() {
        long applied = getLastAppliedTermIndex().getIndex();
        prepared.demand(applied);
        return applied;
    }

    /**
     * Ratis calls this on a gRPC thread, holding its locks, after it has received a snapshot. It may call it again if the installation
     * failed. An exception fails the transfer, and leaves this router's checkpoints as they are.
     */
    @Override
    public void pause() {
        IncomingCheckpoint.verify(snapshots.temporary());
        finishedPurge.forget();
        getLifeCycle().transitionIfValid(LifeCycle.State.PAUSING);
        getLifeCycle().transitionIfNotEqual(LifeCycle.State.PAUSED);
    }

    /** Reopens the state on the apply thread after Ratis has installed a received snapshot. */
    @Override
    public void reinitialize() throws IOException {
        try {
            applyListener.onInstalling();
            getLifeCycle().startAndTransition(() -> openNewest(Checkpoint::verify));
            // A purge that began after the pause has worked on the former database.
            finishedPurge.forget();
            truncations.checkpointInstalled(newestIndex());
        } catch (RuntimeException e) {
            throw cannotApply("cannot use the installed snapshot", e);
        }
    }

    /** Ratis calls this under the log's write lock when it queues a truncation. */
    @Override
    public CompletableFuture<Void> truncate(long index) {
        return truncations.queued(index);
    }

    /** Ratis' log worker calls this before each sync. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        truncations.flushing();
        return CompletableFuture.completedFuture(null);
    }

    PendingTruncations truncations() {
        return truncations;
    }

    <T> T read(Function<StateView, T> query) {
        lock.readLock().lock();
        try {
            return query.apply(open().view());
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Writes a checkpoint without pausing apply. {@link #takeSnapshot} publishes it later. Only one thread at a time may call this. */
    void prepareCheckpoint() {
        lock.readLock().lock();
        try {
            long start = System.nanoTime();
            prepared.begin();
            Checkpoint made = open().prepareCheckpoint(snapshots.directory(), nextDirectory);
            LOGGER.debug("checkpoint {} prepared in {} ms", made.position(), (System.nanoTime() - start) / 1_000_000);
            prepared.offer(made);
        } catch (DamagedFileException e) {
            throw cannotCheckpoint(e);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** See {@link StateMachine#compactDeletedRows}. */
    boolean compactDeletedRows(long freeBytes) {
        lock.readLock().lock();
        try {
            return open().compactDeletedRows(freeBytes);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** See {@link StateMachine#purgeTables}. */
    boolean purgeTables(long id, long freeBytes) {
        lock.readLock().lock();
        try {
            return open().purgeTables(id, freeBytes);
        } finally {
            lock.readLock().unlock();
        }
    }

    FinishedPurge finishedPurge() {
        return finishedPurge;
    }

    /** See {@link StateMachine#adjustBlobCollection}. */
    void adjustBlobCollection() {
        lock.readLock().lock();
        try {
            Optional.ofNullable(state).ifPresent(StateMachine::adjustBlobCollection);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Returns the size of the table files that these checkpoints hold and the open database no longer uses. */
    long obsoleteTableBytes(List<Checkpoint> checkpoints) {
        return checkpoints.stream()
                .flatMap(checkpoint -> checkpoint.tables().stream())
                .filter(file -> !Files.exists(liveDirectory.resolve(file.name())))
                .distinct()
                .mapToLong(Checkpoint.Content::sizeBytes)
                .sum();
    }

    /** Returns the bytes of commands applied since startup. */
    long bytesApplied() {
        return prepared.bytesApplied();
    }

    /** Returns the counters since startup. */
    RaftCounts counts() {
        return counts;
    }

    /** Returns the resource usage of the tables, or empty while they are closed. */
    Optional<StoreUsage> storeUsage() {
        lock.readLock().lock();
        try {
            return Optional.ofNullable(state).map(StateMachine::storeUsage);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Bytes of commands applied since the newest checkpoint or the start. */
    long bytesSinceCheckpoint() {
        return prepared.bytesSince();
    }

    public long appliedIndex() {
        return getLastAppliedTermIndex().getIndex();
    }

    @Override
    public long newestIndex() {
        var latest = snapshots.getLatestSnapshot();
        return latest == null ? 0 : latest.getIndex();
    }

    /** Returns the newest complete checkpoint, which is protected from deletion for only a few seconds. */
    Optional<Checkpoint> newestCheckpoint() {
        return snapshots.newest();
    }

    private StateMachine open() {
        StateMachine opened = state;
        if (opened == null) {
            throw new LogUnavailableException("the state is closed");
        }
        return opened;
    }

    @Override
    public SnapshotStorage getStateMachineStorage() {
        return snapshots;
    }

    /** Ratis calls this after it has written a configuration, on the apply thread or, while installing a snapshot, on a gRPC thread. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto changed) {
        backUpConfiguration();
    }

    /** Backs up the Raft configuration, and halts if it is incomplete. Ratis only logs a failure to write it. */
    private synchronized void backUpConfiguration() {
        Path written = configuration;
        if (written == null || !Files.exists(written)) {
            return;
        }
        try {
            configBackup.save(written);
        } catch (IOException e) {
            halt.halt(FatalFault.LOG_NOT_WRITTEN, written + " or its copy cannot be written: " + e, e);
        }
    }

    /** Halts immediately, because Ratis closes the division after this call. Runs on any Ratis thread. */
    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failedEntry) {
        halt.halt(FatalFault.LOG_NOT_WRITTEN, "the log cannot be written: " + cause, cause);
    }

    @Override
    public void notifyLeaderReady() {
        listener.onLeaderReady();
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        flushApplyBatch();
        counts.leaderChanged();
        listener.onLeaderKnown();
        onLeadershipChange.run();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pendingEntries) {
        listener.onNotLeader();
        onLeadershipChange.run();
    }

    @Override
    public void close() {
        verifier.close();
        getLifeCycle().checkStateAndClose(() -> {
            lock.writeLock().lock();
            try {
                closeState();
            } finally {
                writer.shutdown();
                lock.writeLock().unlock();
            }
        });
    }

    private void closeState() {
        StateMachine opened = state;
        state = null;
        if (opened != null) {
            opened.close();
        }
    }
}
