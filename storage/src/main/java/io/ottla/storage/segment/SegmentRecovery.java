package io.ottla.storage.segment;

import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rebuilds the index files of one segment from its {@code .log} file. Used once, by {@link LogSegment#recover}. */
final class SegmentRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRecovery.class);

    private final LogSegment segment;
    private final LogFile log;
    private final SegmentIndexes indexes;

    SegmentRecovery(LogSegment segment, LogFile log, SegmentIndexes indexes) {
        this.segment = segment;
        this.log = log;
        this.indexes = indexes;
    }

    SegmentEnd run(BatchScan.Bounds bounds, int indexIntervalBytes, ByteBuffer block, BatchVisitor visitor)
            throws IOException {
        List<AbortedTransaction> formerlyAborted = indexes.rewind();
        BatchScan scan = new BatchScan(block);
        scan.start(log, segment.sizeBytes(), bounds);
        scan.passKnownDamage(visitor::knownDamageEnd, visitor.passesBadSectors());
        int goodBytes = 0;
        long nextOffset = bounds.firstOffset();
        while (scan.advance()) {
            RecordBatch batch = scan.batch();
            long dueOffset = scan.damage() == null ? nextOffset : batch.baseOffset();
            Optional<String> doubt = visitor.doubtLast(batch, dueOffset);
            if (doubt.isPresent() && scan.isUnconfirmed()) {
                indexes.finish();
                List<AbortedTransaction> aborted = endedWithin(formerlyAborted, nextOffset, Long.MAX_VALUE);
                return new SegmentEnd(
                        nextOffset, goodBytes, segment.sizeBytes() - goodBytes, true, doubt.get(), aborted);
            }
            if (scan.damage() != null) {
                LOG.warn("{}", scan.describeDamage(batch.baseOffset()));
                visitor.passDamage(nextOffset, batch.baseOffset());
                for (AbortedTransaction transaction : endedWithin(formerlyAborted, nextOffset, batch.baseOffset())) {
                    indexes.noteAborted(transaction);
                    visitor.passDamagedMarker(transaction.producerId(), transaction.lastOffset());
                }
                scan.reportDamagedMarkers(nextOffset, batch.baseOffset(), visitor);
            }
            nextOffset = scan.nextOffset();
            goodBytes = scan.endPosition();
            indexes.writeFull();
            indexes.noteAppended(batch, scan.position(), indexIntervalBytes);
            scan.show(segment, visitor);
        }
        indexes.finish();
        return SegmentEnd.of(
                log, scan, goodBytes, segment.sizeBytes(), endedWithin(formerlyAborted, nextOffset, Long.MAX_VALUE));
    }

    /**
     * Selects the transactions whose markers were at {@code from} or later, and before {@code to}. The log is damaged
     * there, so the markers may be lost.
     *
     * @param formerlyAborted the aborted transactions in the index from before the recovery
     */
    private static List<AbortedTransaction> endedWithin(List<AbortedTransaction> formerlyAborted, long from, long to) {
        return formerlyAborted.stream()
                .filter(transaction -> transaction.endsWithin(from, to))
                .toList();
    }
}
