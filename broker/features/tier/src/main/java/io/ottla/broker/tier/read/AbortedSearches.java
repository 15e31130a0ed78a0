package io.ottla.broker.tier.read;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.IndexKind;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.remote.RemoteSpan;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the aborted transactions of pieces. Each is listed by the segment with its marker, which may be any later one,
 * remote or local. Owned by a shard.
 */
final class AbortedSearches {
    private final ReadLoop loop;
    private final Spans spans;
    private final Cache<Uuid, List<AbortedTransaction>> indexes;

    /** The progress of one search. It stays with the piece, so it needs only one index at a time, and each only once. */
    static final class Search {
        private final Scope scope;
        private final long fromOffset;
        private final List<AbortedTransaction> found = new ArrayList<>();
        private long nextOffset;
        private boolean isComplete;
        private boolean isDoubtful;

        private Search(Scope scope, long fromOffset) {
            this.scope = scope;
            this.fromOffset = fromOffset;
            nextOffset = fromOffset;
        }

        List<AbortedTransaction> found() {
            return found;
        }

        /** True if it has relied on a damaged local log. */
        boolean isDoubtful() {
            return isDoubtful;
        }

        /** Takes the entries whose markers lie between the last ones and {@code endOffset}. */
        private void take(List<AbortedTransaction> index, long endOffset) {
            for (AbortedTransaction transaction : index) {
                if (!isComplete && transaction.lastOffset() >= nextOffset && transaction.lastOffset() < endOffset) {
                    if (transaction.firstOffset() < scope.toOffset()) {
                        found.add(transaction);
                    }
                    isComplete = transaction.lastStableOffset() >= scope.toOffset();
                }
            }
            nextOffset = endOffset;
        }
    }

    /** A search holds as long as these stay the same. After a truncation, a transaction may end differently. */
    private record Scope(PartitionLog log, int leaderEpoch, long truncations, boolean isDamaged, long toOffset) {}

    AbortedSearches(ReadLoop loop, Spans spans) {
        this.loop = loop;
        this.spans = spans;
        indexes = Cache.inHeap(loop, Cache.Kind.TRANSACTIONS);
    }

    /** Searches for a range of a piece, which must end at the last stable offset or before. */
    Arrival<Search> in(Partition partition, Piece piece, long fromOffset, long toOffset) {
        PartitionLog log = partition.log();
        Scope scope = new Scope(
                log,
                partition.leadership().epoch(),
                log.truncations(),
                log.health().mayLackRecords(),
                toOffset);
        if (piece.aborted == null || !piece.aborted.scope.equals(scope) || piece.aborted.fromOffset > fromOffset) {
            piece.aborted = new Search(scope, fromOffset);
        }
        Search search = piece.aborted;
        search.nextOffset = Math.max(search.nextOffset, log.logStartOffset());
        boolean hasAllMarkers = piece.hasAllMarkers() && toOffset == piece.end().offset();
        while (!search.isComplete && search.nextOffset < log.tier().localStartOffset()) {
            Arrival<RemoteSpan> span = spans.at(partition, search.nextOffset);
            Arrival<List<AbortedTransaction>> index = span.then(found -> indexOf(partition, found.segment()));
            if (!index.isReady()) {
                return index.absent();
            }
            search.take(index.value(), span.value().toOffset());
            search.isComplete |= hasAllMarkers && search.nextOffset >= toOffset;
        }
        if (!search.isComplete) {
            search.take(log.abortedTransactions(search.nextOffset, toOffset), Long.MAX_VALUE);
            search.isComplete = true;
            search.isDoubtful = scope.isDamaged();
        }
        return Arrival.of(search);
    }

    private Arrival<List<AbortedTransaction>> indexOf(Partition partition, RemoteSegment segment) {
        int sizeBytes = segment.indexes().get(IndexKind.TRANSACTION).sizeBytes();
        return segment.hasAbortedTransactions()
                ? indexes.get(
                        segment.id(), new Cache.Order<>(partition, segment, sizeBytes, waiting -> download(segment)))
                : Arrival.of(List.of());
    }

    private List<AbortedTransaction> download(RemoteSegment segment) throws IOException {
        Bucket bucket = loop.reads.downloader.bucket();
        return AbortedTransaction.readIndex(
                        bucket.index(segment, IndexKind.TRANSACTION), segment.baseOffset(), segment.nextOffset())
                .orElseThrow(
                        () -> new IOException(
                                "the transaction index in " + bucket.keys().indexes(segment)
                                        + " is damaged. Put a good copy of the object back, or read with isolation.level=read_uncommitted"));
    }
}
