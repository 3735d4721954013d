package io.peerlink.server.raft.storage;

import io.peerlink.server.raft.DamagedDataException;
import io.peerlink.server.raft.storage.SegmentFile.Finding;
import io.peerlink.server.raft.storage.SegmentFile.Tail;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates Ratis' log directory before Ratis opens it. Ratis can only reject all damage, including an unfinished last entry, or truncate
 * at any damage, including acknowledged entries. It silently ignores a missing vote or an unreadable configuration.
 *
 * @param directory Ratis' {@code current} directory; may be missing
 */
// Ratis workaround: torn-entry
public record StoredLog(Path directory) {
    private static final Logger LOGGER = LoggerFactory.getLogger(StoredLog.class);
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_([0-9]+)|([0-9]+)-([0-9]+))");

    private static final String CONFIGURATION = "raft-meta.conf";
    /** The checkpoint index that means that there is no checkpoint. */
    public static final long NOTHING = -1;

    /** A segment file and the index range in its name. */
    private record Segment(Path file, long first, OptionalLong last) {
        boolean isOpen() {
            return last.isEmpty();
        }
    }

    /**
     * Completes a purge that a crash interrupted. Ratis deletes the covered segments newest first, so the remaining ones end in a gap,
     * which would prevent it from starting.
     *
     * @param checkpointIndex the index of the newest checkpoint, which the caller has verified
     */
    void finishPurge(long checkpointIndex) {
        List<Segment> segments = segments();
        for (int i = segments.size() - 1; i > 0; i--) {
            if (isGap(segments, i) && segments.get(i).first <= checkpointIndex + 1) {
                for (Segment purged : segments.subList(0, i)) {
                    LOGGER.warn(
                            "deleted {}, which checkpoint {} covers and an interrupted purge left behind",
                            purged.file,
                            checkpointIndex);
                    delete(purged.file);
                }
                return;
            }
        }
    }

    /**
     * Returns true if the log ends before the checkpoint. This happens after a crash between installing a checkpoint and purging the log.
     * Ratis would append the entry after the checkpoint to the last segment, and leave a gap inside that file. Returns false if that
     * segment is damaged, which other checks report.
     */
    boolean endsBelow(long checkpointIndex) {
        List<Segment> segments = segments();
        if (segments.isEmpty()) {
            return false;
        }
        Segment newest = segments.getLast();
        if (newest.last.isPresent() || newest.first > checkpointIndex) {
            return newest.last.orElse(checkpointIndex) < checkpointIndex;
        }
        Finding finding = SegmentFile.inspect(newest.file);
        return finding.tail() != Tail.DAMAGED && newest.first + finding.entries() - 1 < checkpointIndex;
    }

    /**
     * Deletes all segments of a log that {@link #endsBelow} a checkpoint, so that the log continues after the checkpoint.
     *
     * @throws DamagedDataException if the vote is lost, which would be undetectable once the segments are gone
     */
    void removeCovered(long checkpointIndex) {
        refuseDamagedVote();
        // Delete the oldest first, so that a crash leaves no gap and the next start can continue.
        for (Segment covered : segments()) {
            LOGGER.warn("deleted {}, which ends before checkpoint {}", covered.file, checkpointIndex);
            delete(covered.file);
        }
    }

    /** Returns true if entries are missing before this segment. */
    private static boolean isGap(List<Segment> segments, int i) {
        OptionalLong end = segments.get(i - 1).last;
        return end.isEmpty() || segments.get(i).first != end.getAsLong() + 1;
    }

    private static void delete(Path file) {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + file, e);
        }
    }

    /**
     * Returns the corruption policy for Ratis, which allows truncation only if the sole damage is an unfinished last entry. It reads the
     * closed segments only if truncation is needed, because Ratis reads them all anyway.
     *
     * @throws DamagedDataException if anything else is damaged or missing
     */
    public CorruptionPolicy corruptionPolicy() {
        refuseFirst(missingSegments(NOTHING));
        refuseDamagedVote();
        refuseFirst(configurationDamage());
        CorruptionPolicy policy = CorruptionPolicy.EXCEPTION;
        for (Segment segment : segments()) {
            if (segment.isOpen()) {
                Finding finding = SegmentFile.inspect(segment.file);
                refuse(finding, true);
                if (finding.tail() == Tail.UNFINISHED) {
                    LOGGER.warn(
                            "the last write to {} was incomplete and never acknowledged; truncating it at byte {}",
                            finding.file(),
                            finding.offset());
                    policy = CorruptionPolicy.WARN_AND_RETURN;
                }
            }
        }
        if (policy == CorruptionPolicy.WARN_AND_RETURN) {
            // The policy applies to every segment, so all the others must be intact.
            refuseDamagedSegments();
        }
        return policy;
    }

    /** Reads every closed segment, and throws if one is damaged. */
    public void refuseDamagedSegments() {
        segments().stream()
                .filter(segment -> !segment.isOpen())
                .forEach(segment -> refuse(SegmentFile.inspect(segment.file), false));
    }

    /**
     * Reads the whole log, and returns the problems by file. An unfinished last entry is not a problem.
     *
     * @param checkpointIndex the index of the newest intact checkpoint, or {@link #NOTHING}; gaps that it covers are ignored
     */
    List<String> damage(long checkpointIndex) {
        List<String> damage = new ArrayList<>(missingSegments(checkpointIndex));

        for (Segment segment : segments()) {
            Finding finding = SegmentFile.inspect(segment.file);
            if (isDamage(finding, segment.isOpen())) {
                damage.add(describe(finding));
            }
        }
        return damage;
    }

    private static void refuse(Finding finding, boolean open) {
        if (isDamage(finding, open)) {
            throw new DamagedDataException(describe(finding));
        }
    }

    private static void refuseFirst(List<String> damage) {
        if (!damage.isEmpty()) {
            throw new DamagedDataException(damage.get(0));
        }
    }

    private static boolean isDamage(Finding finding, boolean open) {
        return finding.tail() == Tail.DAMAGED || (finding.tail() == Tail.UNFINISHED && !open);
    }

    private static String describe(Finding finding) {
        return "the Raft log is damaged: " + finding.file() + " at byte " + finding.offset()
                + "; acknowledged entries may be lost";
    }

    /** Returns true if entries are missing between two segments. */
    boolean hasGap() {
        return !missingSegments(NOTHING).isEmpty();
    }

    private List<String> missingSegments(long checkpointIndex) {
        List<String> damage = new ArrayList<>();
        List<Segment> segments = segments();
        for (int i = 1; i < segments.size(); i++) {
            if (isGap(segments, i) && segments.get(i).first > checkpointIndex + 1) {
                damage.add("the Raft log is damaged: " + segments.get(i).file + " does not follow "
                        + segments.get(i - 1).file + "; a segment is missing");
            }
        }
        return damage;
    }

    /** Checks the vote file. Without it, a router could vote twice in a term. */
    public Optional<String> voteDamage() {
        VoteFile vote = VoteFile.in(directory);
        if (!Files.isRegularFile(vote.path())) {
            return segments().isEmpty()
                    ? Optional.empty()
                    : Optional.of(vote.path() + " is missing, but there is a log");
        }
        return vote.read().isPresent()
                ? Optional.empty()
                : Optional.of(vote.path() + " is damaged: it has no term or vote");
    }

    private void refuseDamagedVote() {
        voteDamage().ifPresent(damage -> {
            throw DamagedDataException.ofVote(damage);
        });
    }

    /** Checks the configuration file. Without it, a router could compute the wrong majority. */
    List<String> configurationDamage() {
        Path configuration = configuration();
        return Files.isRegularFile(configuration) && !RaftConfigBackup.isIntact(configuration)
                ? List.of(configuration + " is damaged: not a configuration")
                : List.of();
    }

    /** Returns the file in which Ratis stores the membership. It may not exist. */
    public Path configuration() {
        return directory.resolve(CONFIGURATION);
    }

    /** Returns the index of the first entry, or empty if there is no segment. */
    public OptionalLong firstIndex() {
        return segments().stream().mapToLong(Segment::first).min();
    }

    /**
     * Passes the complete entries after an index to {@code reader} in order, until it returns false.
     *
     * @return the number of entries that were skipped or rejected; the rest of a damaged segment counts as one
     */
    public long read(long after, Predicate<LogEntryProto> reader) {
        long[] left = new long[1];
        segments().stream()
                .filter(segment -> segment.last.orElse(Long.MAX_VALUE) > after)
                .forEach(segment -> {
                    Finding finding = SegmentFile.read(segment.file, bytes -> {
                        LogEntryProto entry = parse(segment.file, bytes);
                        if (entry.getIndex() > after && (left[0] > 0 || !reader.test(entry))) {
                            left[0]++;
                        }
                    });
                    left[0] += isDamage(finding, segment.isOpen()) ? 1 : 0;
                });
        return left[0];
    }

    private static LogEntryProto parse(Path file, ByteBuffer entry) {
        try {
            return LogEntryProto.parseFrom(entry);
        } catch (InvalidProtocolBufferException e) {
            throw new DamagedDataException(file + " holds an entry that cannot be read", e);
        }
    }

    /** Returns the closed segments that end below this index. */
    List<Path> segmentsBelow(long index) {
        return segments().stream()
                .filter(segment -> segment.last.orElse(index) < index)
                .map(Segment::file)
                .toList();
    }

    /** Returns the closed segments, oldest first. */
    public List<LogRetention.Segment> closedSegments() {
        return segments().stream()
                .filter(segment -> !segment.isOpen())
                .map(segment -> new LogRetention.Segment(
                        segment.last.getAsLong(), segment.file.toFile().length()))
                .toList();
    }

    /** Returns the segments in log order. */
    private List<Segment> segments() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            List<Segment> segments = new ArrayList<>();
            for (Path file : (Iterable<Path>) files::iterator) {
                Matcher name = SEGMENT.matcher(file.getFileName().toString());
                if (name.matches()) {
                    segments.add(
                            name.group(1) != null
                                    ? new Segment(file, Long.parseLong(name.group(1)), OptionalLong.empty())
                                    : new Segment(
                                            file,
                                            Long.parseLong(name.group(2)),
                                            OptionalLong.of(Long.parseLong(name.group(3)))));
                }
            }
            segments.sort(Comparator.comparingLong(Segment::first));
            return List.copyOf(segments);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + directory, e);
        }
    }
}
