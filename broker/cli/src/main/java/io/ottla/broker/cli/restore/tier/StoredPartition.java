package io.ottla.broker.cli.restore.tier;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.storage.log.LeaderEpochCheckpoint;
import io.ottla.storage.object.ArchivedObjectException;
import io.ottla.storage.object.TooLargeException;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.IndexKind;
import io.ottla.storage.remote.Lineage;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteListing;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.remote.RemoteSpan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The outline of a partition in the bucket. The catalogs of a whole cluster would not fit into memory.
 *
 * @param last the segment after which the log continues
 * @param newestMs the largest timestamp; negative if there is none
 * @param gaps the offsets from 0 on that no segment holds
 * @param notedStartOffset the log's start, as far as the bucket knows it
 * @param archived names the first object of a segment that the store has archived
 */
record StoredPartition(
        RemotePartition name,
        Optional<RemoteSegment> last,
        long newestMs,
        int highestEpoch,
        long nextProducerId,
        List<Gap> gaps,
        long notedStartOffset,
        Optional<String> archived) {

    /** @param toOffset excluded */
    record Gap(long fromOffset, long toOffset) {}

    static StoredPartition read(Bucket bucket, RemotePartition name) throws IOException {
        try {
            return outline(bucket, name);
        } catch (TooLargeException | ArchivedObjectException ofThisTopic) {
            throw new LastingException(ofThisTopic.getMessage());
        }
    }

    private static StoredPartition outline(Bucket bucket, RemotePartition name) throws IOException {
        RemoteListing listing = bucket.list(name, RemoteCatalog.EMPTY);
        if (!listing.faults().isEmpty()) {
            // Its leader would not serve, since the segment may be the last one.
            throw new LastingException(listing.faults().getFirst()
                    + ". Put the segment back, or move its objects away to go on without it");
        }
        RemoteCatalog catalog = listing.usable();
        Optional<RemoteSegment> last = catalog.newest();
        if (last.isEmpty()) {

            return new StoredPartition(name, last, -1, listing.highestEpoch(), 0, List.of(), 0, Optional.empty());
        }
        ByteBuffer epochs = bucket.index(last.get(), IndexKind.LEADER_EPOCH);
        ByteBuffer producers = bucket.index(last.get(), IndexKind.PRODUCER_SNAPSHOT);
        Optional<String> archived = firstArchived(bucket, name);
        try {
            Lineage log = new Lineage(
                    LeaderEpochCheckpoint.decode(epochs), 0, last.get().nextOffset());
            List<RemoteSpan> spans = listing.catalog().spansFrom(0, log);
            long startOffset = listing.startOfContinued(log);
            long newestMs = spans.stream()
                    .mapToLong(span -> span.segment().maxTimestampMs())
                    .max()
                    .orElse(-1);
            long nextProducerId = idAfter(ProducerSnapshot.decode(producers));
            return new StoredPartition(
                    name, last, newestMs, listing.highestEpoch(), nextProducerId, gapsIn(spans), startOffset, archived);
        } catch (IOException | ProducerSnapshot.Corrupt damaged) {
            throw new LastingException("the object " + bucket.keys().indexes(last.get())
                    + " is damaged. To restore the records before it, move the three objects of its segment away");
        }
    }

    /** Small objects are seldom archived, so a segment's manifest is readable when its records are not. */
    private static Optional<String> firstArchived(Bucket bucket, RemotePartition name) throws IOException {
        try {
            bucket.store().list(bucket.keys().segmentsOf(name), object -> {
                if (object.hasArchiveClass()) {
                    bucket.store().get(object.key(), 0, 1).close();
                }
            });
            return Optional.empty();
        } catch (ArchivedObjectException archived) {
            return Optional.of(archived.getMessage());
        }
    }

    /** A line for each place at which the consumers of a log with this start would stop. */
    List<String> problemsFrom(long startOffset) {
        Stream<String> lacking = gaps.stream()
                .filter(gap -> gap.toOffset() > startOffset)
                .map(gap -> "the bucket lacks the offsets " + Math.max(startOffset, gap.fromOffset()) + " to "
                        + (gap.toOffset() - 1) + " of " + name
                        + ", and consumers stop there. Put the objects back, or move the consumers to offset "
                        + gap.toOffset());
        return Stream.concat(lacking, archived.stream().map(cause -> "consumers of " + name + " stop, since " + cause))
                .toList();
    }

    /** Leaves out huge ids, which only a client can have made up. */
    private static long idAfter(ProducerSnapshot producers) {
        return producers.entries().stream()
                .filter(producer -> producer.producerId() < RestoreTopic.PRODUCER_ID_MAX / 2)
                .mapToLong(producer -> producer.producerId() + 1)
                .max()
                .orElse(0);
    }

    private static List<Gap> gapsIn(List<RemoteSpan> spans) {
        List<Gap> gaps = new ArrayList<>();
        long coveredOffset = 0;
        for (RemoteSpan span : spans) {
            if (span.fromOffset() > coveredOffset) {
                gaps.add(new Gap(coveredOffset, span.fromOffset()));
            }
            coveredOffset = span.toOffset();
        }
        return gaps;
    }
}
