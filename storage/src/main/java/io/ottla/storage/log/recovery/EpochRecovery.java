package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.LeaderEpochCheckpoint;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.LogSegment;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a log's leader epochs from the file {@code leader-epoch-checkpoint}. Takes epochs that the file lacks from
 * the batches. Used by one {@link LogRecovery}.
 */
final class EpochRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(EpochRecovery.class);

    private final Disk disk;
    private final Path file;
    private final FoundLog folder;
    private LeaderEpochCache epochs = new LeaderEpochCache();

    /** Entries of the file that may be from before the last truncation. The batches decide which of them are right. */
    private List<EpochEntry> doubtful = List.of();

    /** The number of doubtful entries that lie before the batches still to be read. */
    private int passed;

    /** The end of the last batch that was read. */
    private long readUpTo;

    private boolean fileLost;
    private boolean changed;

    /** The last batch that was read, if it began an epoch; otherwise null. */
    private FirstBatch first;

    private record FirstBatch(long baseOffset, int epochBefore) {}

    EpochRecovery(Disk disk, FoundLog folder) {
        this.folder = folder;
        this.disk = disk;
        this.file = folder.request().folder().resolve(LeaderEpochCheckpoint.FILE_NAME);
    }

    LeaderEpochCache epochs() {
        return epochs;
    }

    /** True if the epochs are no longer those of the file. */
    boolean haveChanged() {
        return changed;
    }

    void readFile() throws IOException {
        // Kafka leaves the file empty until the log has its first epoch.
        Optional<ByteBuffer> content = AtomicFile.read(disk, file).filter(ByteBuffer::hasRemaining);
        fileLost = content.isEmpty();
        if (content.isPresent()) {
            try {
                epochs = new LeaderEpochCache(LeaderEpochCheckpoint.decode(content.get()));
            } catch (IOException malformed) {
                LOG.warn("Rebuilding {} from the log: {}", file, malformed.getMessage());
                fileLost = true;
            }
        }
    }

    /**
     * Drops the entries from {@code offset} on, because the file may be older than the last truncation. The caller must
     * then {@link #note} all batches from {@code offset} on.
     */
    void rereadFrom(long offset) {
        doubtful = epochs.entries().stream()
                .filter(entry -> entry.startOffset() >= offset)
                .toList();
        readUpTo = offset;
        passed = 0;
        first = null;
        changed |= epochs.truncateFromEnd(offset);
    }

    void note(RecordBatch batch) {
        int epoch = batch.partitionLeaderEpoch();
        if (first != null
                && epoch >= 0
                && LeaderEpochCache.standsOut(first.epochBefore(), latestEpoch(), epoch)
                && !isInFile(latestEpoch(), first.baseOffset())) {
            // The CRC does not cover the epoch. One that is too high would hide all later ones.
            LOG.warn(
                    "The batch at offset {} in {} is damaged: its leader epoch {} is out of order",
                    first.baseOffset(),
                    file.getParent(),
                    latestEpoch());
            folder.health().noteDamage(first.baseOffset(), readUpTo);
            epochs.truncateFromEnd(first.baseOffset());
        }
        first = null;
        if (epoch > latestEpoch()) {
            first = new FirstBatch(batch.baseOffset(), latestEpoch());
            restoreInGap(epoch, batch.baseOffset());
            epochs.assign(epoch, batch.baseOffset());
        }
        readUpTo = batch.nextOffset();
    }

    /**
     * Of two batches whose epochs fall, either may be the damaged one. If the file confirms the first, the first read finds
     * the damage of the second.
     */
    private boolean isInFile(int epoch, long offset) {
        return new LeaderEpochCache(doubtful).epochForOffset(offset).equals(OptionalInt.of(epoch));
    }

    /** True if neither the file nor an earlier batch has this epoch or a later one. */
    boolean isNew(int epoch) {
        return epoch > latestEpoch()
                && (doubtful.isEmpty() || doubtful.getLast().epoch() < epoch);
    }

    private int latestEpoch() {
        return epochs.latestEpoch().orElse(RecordBatch.NO_LEADER_EPOCH);
    }

    /**
     * Restores the epochs that began between the last batch and {@code gapEnd}. The records there were compacted away
     * or are damaged.
     *
     * <p>A follower asks the leader where an epoch ends, and truncates its log there. The leader answers with the start
     * of the next epoch that it knows. If it lacked an epoch, the answer could be too high, and the follower could keep
     * uncommitted records.
     */
    private void restoreInGap(int epochMax, long gapEnd) {
        for (; passed < doubtful.size() && doubtful.get(passed).startOffset() < gapEnd; passed++) {
            EpochEntry entry = doubtful.get(passed);
            if (entry.startOffset() >= readUpTo && entry.epoch() > latestEpoch() && entry.epoch() <= epochMax) {
                epochs.assign(entry.epoch(), entry.startOffset());
            }
        }
    }

    void clear() {
        epochs.clear();
        doubtful = List.of();
    }

    /**
     * Adds the epochs that are still missing, and drops those outside of the log. Called after all segments are
     * recovered.
     *
     * @param firstOffset the first offset that can be read
     */
    void settle(Segments segments, long firstOffset, long logEndOffset) throws IOException {
        changed |= fileLost;
        // Records may also be missing at the end of the log.
        restoreInGap(Integer.MAX_VALUE, logEndOffset);
        if (!completeStart(segments, firstOffset, logEndOffset)
                || isContradicted(segments, firstOffset, logEndOffset)) {
            reread(segments, logEndOffset);
            restoreInGap(Integer.MAX_VALUE, logEndOffset);
        }
        changed |= epochs.truncateFromEnd(logEndOffset);
        changed |= epochs.truncateFromStart(folder.request().logStartOffset());
    }

    /**
     * Reads the batches before the first entry, if they have epochs. The file loses its first epochs when the log's start
     * moves up, and after a kill the log may begin at the old start again. The copy of a compacted log has no such batches.
     *
     * @return false if these batches do not lead up to the first entry
     */
    private boolean completeStart(Segments segments, long firstOffset, long logEndOffset) throws IOException {
        EpochEntry known = epochs.entries().stream().findFirst().orElse(new EpochEntry(0, logEndOffset));
        long knownOffset = Math.min(known.startOffset(), logEndOffset);
        if (knownOffset <= firstOffset || !(fileLost || hasEpochBefore(knownOffset, segments))) {
            return true;
        }
        reread(segments, Math.min(knownOffset + 1, logEndOffset));
        boolean fits = knownOffset == logEndOffset || latestEpoch() <= known.epoch();
        restoreInGap(Integer.MAX_VALUE, logEndOffset);
        return fits;
    }

    /** Batches without an epoch are older than all others, so the last batch decides. */
    private static boolean hasEpochBefore(long offset, Segments segments) throws IOException {
        for (int i = segments.floor(offset - 1); i >= 0; i--) {
            Optional<RecordBatch> last = segments.get(i).headerBefore(offset);
            if (last.isPresent()) {
                return last.get().partitionLeaderEpoch() != RecordBatch.NO_LEADER_EPOCH;
            }
        }
        return false;
    }

    private void reread(Segments segments, long endOffset) throws IOException {
        changed = true;
        rereadFrom(0);
        for (LogSegment segment : segments.view().subList(0, segments.floor(endOffset - 1) + 1)) {
            segment.forEachBatch(segment.baseOffset(), endOffset, (in, batch, position) -> note(batch));
        }
    }

    private boolean isContradicted(Segments segments, long firstOffset, long logEndOffset) throws IOException {
        boolean isWrong = folder.hasOtherReplicas()
                && new EpochProbe(epochs, segments, firstOffset, logEndOffset).findsWrongEntry();
        if (isWrong) {
            LOG.warn("Rebuilding {} from the log: its entries do not fit the batches", file);
        }
        return isWrong;
    }
}
