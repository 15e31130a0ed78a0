package io.ottla.broker.mirror.keep;

import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.controller.configdef.Fork;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.remote.Era;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the {@link Fork}s of a topic and its promoted mirror, which is the source now. For one thread.
 *
 * <pre>
 *   here     a b c d e f      usually, the fork is the end of the copied records
 *   source   a b c d│x y z
 *
 *   here     a b p q r        it is earlier if this cluster has lost records, and has taken others in their place
 *   source   a b c d│x y z
 * </pre>
 */
final class ForkSearch {
    private final TopicLogs own;
    private final TopicLogs source;
    private final TopicImage topic;
    private final boolean isTiered;
    private final boolean isCompacted;
    /** A power failure can take unflushed records from the middle of a log, and compaction makes such gaps too. */
    private final boolean hidesLosses;
    /** The source still has each tombstone that came after this time, and keeps it until a copy would go stale. */
    private final long recentMs;

    private final int promotedEpoch;

    /** @param copiedEnd the end of the records that the source has copied from here */
    private record Bounds(long start, long end, long sourceStart, long copiedEnd, long sourceEnd) {
        long firstShared() {
            return Math.max(start, sourceStart);
        }

        long forkMax() {
            return Math.min(end, copiedEnd);
        }
    }

    /** The batches of both logs at one offset. */
    private record Pair(RecordBatch own, RecordBatch theirs) {
        boolean isEqual() {
            return own.baseOffset() == theirs.baseOffset() && own.crc() == theirs.crc();
        }

        /** Compaction removes batches, or records from them. It keeps the offsets and the producer of a batch. */
        boolean mayBeCompactedAt(long offset) {
            return Math.max(own.baseOffset(), theirs.baseOffset()) > offset
                    || (own.baseOffset() == theirs.baseOffset()
                            && own.lastOffset() == theirs.lastOffset()
                            && own.producerId() == theirs.producerId()
                            && own.baseSequence() == theirs.baseSequence()
                            && (own.recordCount() != theirs.recordCount()
                                    || own.maxTimestamp() == theirs.maxTimestamp()));
        }
    }

    /**
     * @param settings those of the topic at the source
     * @param reversed the key that the topic has here from its reversal on
     */
    ForkSearch(Round round, TopicLogs source, Map<String, String> settings, TopicMirror.Source reversed, long nowMs) {
        TopicSettings here = round.view.settingsOf(source.topic());
        this.own = TopicLogs.here(round, source.topic());
        this.source = source;
        this.topic = round.topic(source.topic());
        this.hidesLosses =
                here.log().cleanup().compacts() && here.log().flushes().messages() > 1;
        this.isTiered = here.isTiered();
        this.isCompacted = here.log().cleanup().compacts()
                || settings.getOrDefault("cleanup.policy", "").contains("compact");
        this.recentMs = nowMs
                - Long.parseLong(settings.getOrDefault("delete.retention.ms", "0")
                                .strip())
                        / 4;
        this.promotedEpoch = Era.startBefore(reversed.firstEpoch());
    }

    /** The forks as the offsets alone show them. This takes few requests, and clients may write meanwhile. */
    List<Fork> estimate() throws IOException {
        List<Fork> forks = new ArrayList<>();
        for (Bounds bounds : bounds()) {
            forks.add(forkAt(bounds.forkMax(), bounds, mayHideLoss(forks.size())));
        }
        return usable(forks);
    }

    /** The forks as the records show them. The logs here must stand still. */
    List<Fork> find() throws IOException {
        List<Fork> forks = new ArrayList<>();
        for (Bounds bounds : bounds()) {
            forks.add(find(forks.size(), bounds));
        }
        return usable(forks);
    }

    private List<Bounds> bounds() throws IOException {
        if (own.leaders().size() > source.leaders().size()) {
            throw new IOException("it has more partitions here than at the source. Add them there");
        }
        List<Long> starts = own.starts();
        List<Long> ends = own.ends();
        // This comes before the source's starts, since retention may raise both.
        List<Long> copiedEnds = source.startsOf(promotedEpoch);
        List<Long> sourceStarts = source.starts();
        List<Long> sourceEnds = source.ends();
        return IntStream.range(0, ends.size())
                .mapToObj(i -> new Bounds(
                        starts.get(i), ends.get(i), sourceStarts.get(i), copiedEnds.get(i), sourceEnds.get(i)))
                .toList();
    }

    private Fork find(int partition, Bounds bounds) throws IOException {
        long offset = bounds.forkMax();
        if (offset <= bounds.firstShared()) {
            return forkAt(offset, bounds, false);
        }
        Optional<Pair> agreeing = agreeingPairAt(partition, offset - 1);
        if (agreeing.isEmpty()) {
            return forkAt(firstDifference(partition, bounds.firstShared(), offset - 1), bounds, false);
        }
        Pair last = agreeing.get();
        boolean mayLackTombstones = bounds.sourceEnd() > offset && last.own().maxTimestamp() < recentMs;
        return forkAt(
                offset, bounds, mayHideLoss(partition) || (isCompacted && (!last.isEqual() || mayLackTombstones)));
    }

    private boolean mayHideLoss(int partition) {
        return hidesLosses && hasOneReplica(partition);
    }

    /** Several replicas repair each other's gaps. */
    private boolean hasOneReplica(int partition) {
        return topic.partition(partition).replicas().size() == 1;
    }

    /** A binary search. The logs differ at {@code differing}, and count as equal before {@code first}. */
    private long firstDifference(int partition, long first, long differing) throws IOException {
        long low = first;
        long high = differing;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (agreeingPairAt(partition, middle).isPresent()) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Empty if the logs differ at this offset. A power failure may have left only empty segments after it here. */
    private Optional<Pair> agreeingPairAt(int partition, long offset) throws IOException {
        Optional<RecordBatch> ours = hasOneReplica(partition)
                ? own.findBatch(partition, offset)
                : Optional.of(own.batchAt(partition, offset));
        RecordBatch theirs = source.batchAt(partition, offset);
        return ours.map(batch -> new Pair(batch, theirs)).filter(pair -> mayAgree(pair, offset));
    }

    private boolean mayAgree(Pair pair, long offset) {
        return pair.isEqual() || (isCompacted && pair.mayBeCompactedAt(offset));
    }

    /** @param isInDoubt true if the records before the offset may differ from the source's */
    private Fork forkAt(long offset, Bounds bounds, boolean isInDoubt) {
        if (offset <= bounds.firstShared()) {
            // No record is left that both logs have.
            long ownOffsets = bounds.end() - bounds.start();
            return new Fork(offset, ownOffsets, ownOffsets > 0 || bounds.end() > offset);
        }
        // Compaction may have removed shared records in favour of those after the fork.
        long ownOffsets = bounds.end() - offset;
        return new Fork(offset, ownOffsets, isInDoubt || (isCompacted && ownOffsets > 0));
    }

    private List<Fork> usable(List<Fork> forks) throws IOException {
        if (isTiered && forks.stream().anyMatch(Fork::cuts)) {
            throw new IOException("it has records that the source lacks, and those of a tiered topic cannot be saved."
                    + " Read them, and delete the topic here, which is then copied anew");
        }
        if (Fork.textOf(forks).length() > Short.MAX_VALUE) {
            throw new IOException("it has too many partitions. Delete the topic here, which is then copied anew");
        }
        return forks;
    }
}
