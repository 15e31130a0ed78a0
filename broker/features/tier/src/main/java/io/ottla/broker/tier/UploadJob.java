package io.ottla.broker.tier;

import io.ottla.broker.shard.Waiting;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.log.tier.ClosedSegment;
import io.ottla.storage.log.tier.SegmentUpload;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.remote.IndexKind;
import io.ottla.storage.remote.JoinedIndexes;
import io.ottla.storage.remote.Lineage;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.remote.SegmentWriter;
import io.ottla.storage.segment.CheckedSegment;
import io.ottla.wire.io.Uuid;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * One attempt to upload a segment. The manifest follows only when the batches are checked, and the store lists both
 * other objects with their sizes. The check comes after the sending, so that it also finds damage from that time.
 */
record UploadJob(Term term, Uuid id, ClosedSegment closed, SegmentUpload files, Lineage log, long nowMs)
        implements StoreJob<RemoteSegment> {
    @Override
    public RemoteSegment run(Waiting waiting) throws IOException {
        var writer = new SegmentWriter(term.bucket(), term.name(), closed.baseOffset(), id);
        RemoteSegment segment;
        try (writer;
                DiskFile file = files.openLog()) {
            writer.putLog(body(file, waiting));
            CheckedSegment checked = files.check();
            Map<IndexKind, ByteBuffer> indexes = indexes(checked);
            segment = describe(checked.maxTimestampMs(), JoinedIndexes.placesOf(indexes));
            writer.putIndexes(segment, indexes);
            // A log is truncated only after its leader's term. So all that was read until now is of this term.
            term.check();
            writer.complete(segment);
        }
        term.tiering().counts.uploadedSegments.increment();
        term.tiering().counts.uploadedBytes.add(segment.sizeBytes());
        return segment;
    }

    private Map<IndexKind, ByteBuffer> indexes(CheckedSegment checked) {
        return Map.of(
                IndexKind.OFFSET,
                checked.offsetIndex(),
                IndexKind.TIMESTAMP,
                checked.timeIndex(),
                IndexKind.PRODUCER_SNAPSHOT,
                files.producerSnapshot(),
                IndexKind.LEADER_EPOCH,
                files.leaderEpochs(),
                IndexKind.TRANSACTION,
                checked.transactionIndex());
    }

    private RemoteSegment describe(long maxTimestampMs, Map<IndexKind, RemoteSegment.Place> indexes) {
        return new RemoteSegment(
                term.name(),
                id,
                closed.baseOffset(),
                closed.nextOffset(),
                closed.sizeBytes(),
                maxTimestampMs,
                log.within(closed.baseOffset(), closed.nextOffset()),
                indexes,
                term.tiering().view().nodeId(),
                nowMs,
                closed.arrivedMs());
    }

    private ObjectBody body(DiskFile file, Waiting waiting) {
        return new ObjectBody() {
            @Override
            public long sizeBytes() {
                return closed.sizeBytes();
            }

            @Override
            public void read(long position, ByteBuffer target) throws IOException {
                file.read(position, target);
                if (target.hasRemaining()) {
                    throw new EOFException("the file of segment " + closed.baseOffset() + " has lost its end");
                }
            }

            @Override
            public void beforePart(long bytes) throws IOException {
                term.awaitQuota(bytes, waiting);
            }
        };
    }
}
