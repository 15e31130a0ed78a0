package io.ottla.broker.api.produce;

import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.BatchRules.Unpacking;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.SnappyBlocks;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.message.ProduceRequest;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Limits the heap that the unpacked blocks of snappy take in all slow checks together. A request of 1 MB can hold a
 * block of 20 MB. For the threads of slow requests, which may wait.
 */
final class BlockHeap {
    /** A check that needs less than this share of the limit is not counted, so that usual batches never wait. */
    private static final int UNCOUNTED_SHARE = 32;

    private final int bytesMax;
    private final Semaphore freeBytes;

    BlockHeap(int bytesMax) {
        this.bytesMax = bytesMax;
        this.freeBytes = new Semaphore(bytesMax, true);
    }

    /** Runs {@code check} as soon as there is room to unpack and rebuild the largest block of the request. */
    <T> T withRoomFor(ProduceRequest request, Supplier<T> check) {
        int bytes = (int) Math.min(bytesMax, Unpacking.REBUILD_FACTOR * largestBlock(request));
        if (bytes < bytesMax / UNCOUNTED_SHARE) {
            return check.get();
        }
        freeBytes.acquireUninterruptibly(bytes);
        try {
            return check.get();
        } finally {
            freeBytes.release(bytes);
        }
    }

    private static long largestBlock(ProduceRequest request) {
        long largest = 0;
        for (ProduceRequest.TopicProduceData topic : request.topicData()) {
            for (ProduceRequest.PartitionProduceData partition : topic.partitionData()) {
                if (partition.records() instanceof BufferRecords records) {
                    largest = Math.max(largest, largestBlock(new BatchCursor(records.buffer())));
                }
            }
        }
        return largest;
    }

    private static long largestBlock(BatchCursor cursor) {
        try {
            return cursor.advance() && cursor.batch().magic() == RecordBatch.MAGIC
                    ? SnappyBlocks.largest(cursor.batch())
                    : 0;
        } catch (MalformedMessage e) {
            // The check refuses these bytes without unpacking them.
            return 0;
        }
    }
}
