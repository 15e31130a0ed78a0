package io.ottla.broker.tier.read;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Batches;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.LocalBatches;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.remote.RemoteSpan;
import io.ottla.storage.segment.BatchOutline;
import io.ottla.storage.segment.FileBudget;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds the batches at an offset in the cached pieces, and reads ahead. Owned by a shard. */
final class Pieces {
    private static final int AHEAD = 3;
    private static final int OPEN_FILES_MAX = 512;

    /** The pieces take at most an eighth of the broker's files. Responses may pin the other seven. */
    private static final int SHARE_OF_FILES = 8;

    /** An older piece may have left the page cache, and would make its shard wait for the disk. */
    private static final long IDLE_MAX_MS = 20_000;

    /** The heap that one {@link Cut} takes. */
    private static final int CUT_BYTES = 100;

    private final ReadLoop loop;
    private final Spans spans;
    private final FileBudget files;
    private final AbortedSearches aborted;
    private final Cache<Uuid, SegmentCuts> cuts;
    private final Cache<Key, Piece> pieces;

    private record Key(Uuid segmentId, int position) {}

    /** The piece in which to look for the first offset of a span. */
    private record Place(Partition partition, RemoteSpan span, SegmentCuts cuts, Cut start) {
        Key key() {
            return new Key(span.segment().id(), start.position());
        }

        long endOffset() {
            return Math.min(span.toOffset(), cuts.after(start).offset());
        }
    }

    Pieces(ReadLoop loop, Spans spans) {
        this.loop = loop;
        this.spans = spans;
        aborted = new AbortedSearches(loop, spans);
        files = loop.environment.files().budget();
        int openFilesMax = Math.min(OPEN_FILES_MAX, files.filesMax() * loop.reads.shardCount() / SHARE_OF_FILES);
        cuts = Cache.inHeap(loop, Cache.Kind.CUTS);
        pieces = new Cache<>(
                loop,
                Cache.Kind.PIECES,
                new Cache.Limits(openFilesMax, () -> loop.reads.settings().cacheBytes(), IDLE_MAX_MS, this::hasRoom),
                this::close);
    }

    /** Producers come first: the caches of all shards take at most half of the room that is left for them. */
    private boolean hasRoom(Partition partition, long bytes) {
        return partition.log().space().hasRoomFor(2 * bytes, loop.turn.nowMs());
    }

    /** The kernel takes milliseconds to free a file. */
    private void close(Piece piece) {
        loop.coldReads.runElsewhere(piece::close, outcome -> {});
    }

    long sizeBytes() {
        return pieces.sizeBytes();
    }

    Arrival<Batches> batchesAt(Partition partition, long offset, Isolation isolation) {
        long localStartOffset = partition.log().tier().localStartOffset();
        long boundOffset = partition.bound(isolation);
        if (offset >= Math.min(localStartOffset, boundOffset)) {
            // The bucket has nothing more for this reader.
            return Arrival.of(new LocalBatches(partition.log(), Math.max(offset, localStartOffset), boundOffset));
        }
        boolean goesOn = pieces.pass(partition, piece -> piece.end().offset() == offset);
        return spans.at(partition, offset)
                .then(span -> placeOf(partition, span))
                .then(place ->
                        pieces.get(place.key(), order(place)).then(piece -> enter(piece, place, isolation, goesOn)));
    }

    /** @param goesOn true if the reader comes from the piece before */
    private Arrival<Batches> enter(Piece piece, Place place, Isolation isolation, boolean goesOn) {
        long offset = place.span().fromOffset();
        if (piece.agreesWith(place.start())) {
            place.cuts().confirm(place.start(), piece.end());
        } else {
            place.cuts().refute(place.start(), Optional.empty());
        }
        if (!place.cuts().before(offset).equals(place.start())) {
            return batchesAt(place.partition(), offset, isolation);
        }
        // A single look, as for the age of a lag, needs no more.
        if (piece.noteRead(offset) || goesOn) {
            readAhead(place.partition(), place.endOffset(), AHEAD);
        }
        return batchesIn(piece, place, isolation);
    }

    private Arrival<Batches> batchesIn(Piece piece, Place place, Isolation isolation) {
        Partition partition = place.partition();
        long toOffset = Math.min(place.endOffset(), partition.bound(isolation));
        Consumer<IOException> report =
                failure -> loop.failed(partition, place.span().segment(), failure);
        try {
            Optional<BatchOutline> first =
                    piece.find(place.span().fromOffset()).filter(batch -> batch.lastOffset() < toOffset);
            if (first.isEmpty()) {
                return batchesAt(partition, toOffset, isolation);
            }
            int endPosition = piece.positionOf(toOffset);
            if (isolation != Isolation.LAST_STABLE || !piece.hasTransactions()) {
                return Arrival.of(new PieceBatches(piece, first.get(), endPosition, List.of(), false, report));
            }
            return aborted.in(partition, piece, place.span().fromOffset(), toOffset)
                    .then(search -> Arrival.of(new PieceBatches(
                            piece, first.get(), endPosition, search.found(), search.isDoubtful(), report)));
        } catch (IOException unreadable) {
            report.accept(unreadable);
            pieces.fail(place.key());
            return Arrival.failed();
        }
    }

    private void readAhead(Partition partition, long offset, int count) {
        if (count > 0 && offset < partition.log().tier().localStartOffset()) {
            spans.known(partition, offset).ifPresent(span -> {
                Arrival<Place> place = placeOf(partition, span);
                if (place.isReady()) {
                    pieces.prepare(place.value().key(), order(place.value()));
                }
                readAhead(partition, place.isReady() ? place.value().endOffset() : span.toOffset(), count - 1);
            });
        }
    }

    private Arrival<Place> placeOf(Partition partition, RemoteSpan span) {
        RemoteSegment segment = span.segment();
        int pieceBytes = loop.reads.settings().pieceBytes();
        int heapBytes = Math.clamp((long) CUT_BYTES * segment.sizeBytes() / pieceBytes, CUT_BYTES, Integer.MAX_VALUE);
        return cuts.get(
                        segment.id(),
                        new Cache.Order<>(
                                partition,
                                segment,
                                heapBytes,
                                waiting -> loop.reads.downloader.cuts(segment, pieceBytes)))
                .then(found -> Arrival.of(new Place(partition, span, found, found.before(span.fromOffset()))));
    }

    private Cache.Order<Piece> order(Place place) {
        RemoteSegment segment = place.span().segment();
        Cut start = place.start();
        Cut end = place.cuts().after(start);
        // The cuts of a sparse index may lie far apart.
        int sizeBytes = Math.min(
                end.position() - start.position(), 2 * loop.reads.settings().pieceBytes());
        Path dataFolder = place.partition().log().folder().getParent();
        return new Cache.Order<>(
                place.partition(),
                segment,
                sizeBytes,
                waiting -> loop.reads.downloader.piece(segment, start, end, sizeBytes, dataFolder, files),
                failure -> {
                    if (failure instanceof BadBatchException bad) {
                        place.cuts().refute(start, bad.next());
                    }
                });
    }
}
