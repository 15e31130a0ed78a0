package io.ottla.controller.quorum;

import io.ottla.controller.driver.LogBatches;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.LogBatch;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Bytes;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.Records;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The batches in a response to a fetch of the metadata log. */
final class FetchedBatches {
    private FetchedBatches() {}

    /** Joins {@code batches} for a response. They are consecutive batches of the log. */
    static Records write(List<LogBatch> batches) {
        if (batches.size() == 1) {
            return new BufferRecords(batches.get(0).bytes());
        }
        ByteBuffer all = Bytes.allocate(
                batches.stream().mapToInt(batch -> batch.bytes().remaining()).sum());
        batches.forEach(batch -> all.put(batch.bytes().duplicate()));
        return new BufferRecords(all.flip());
    }

    /** Reads the batches. Fails if one is damaged, or does not follow the batch before it. */
    static Reply read(RaftMessage.Fetch fetch, LeaderAndEpoch leader, FetchResponse.PartitionData partition) {
        long fromOffset = fetch.logEnd().offset();
        List<LogBatch> batches;
        try {
            batches = partition.records() instanceof BufferRecords records
                    ? upToEpoch(leader.epoch(), fetch.logEnd(), LogBatches.split(records.buffer()))
                    : List.of();
        } catch (MalformedMessage e) {
            return new Reply.Failed("it sent damaged records: " + e.getMessage());
        }
        // A leader that does not know its high watermark yet sends -1.
        long highWatermark = Math.max(0, partition.highWatermark());
        return new Reply.Answered(new RaftMessage.Records(
                leader.epoch(),
                leader.leaderId(),
                fromOffset,
                highWatermark,
                fetch.limits().maxBytes(),
                batches));
    }

    /**
     * Leaves out batches of epochs after {@code leaderEpoch}. A response has such batches if the leader was replaced
     * while it read its log. The next leader sends them again.
     */
    private static List<LogBatch> upToEpoch(int leaderEpoch, OffsetAndEpoch logEnd, List<LogBatch> all) {
        List<LogBatch> batches = new ArrayList<>();
        long nextOffset = logEnd.offset();
        int lastEpoch = logEnd.epoch();
        for (LogBatch batch : all) {
            if (batch.baseOffset() != nextOffset || batch.endOffset() <= nextOffset) {
                throw new MalformedMessage(
                        "the batch at offset " + batch.baseOffset() + " does not follow on " + nextOffset);
            }
            if (batch.epoch() < lastEpoch) {
                throw new MalformedMessage("the epoch of the batch at offset " + nextOffset + " goes back");
            }
            if (batch.epoch() > leaderEpoch) {
                return batches;
            }
            batches.add(batch);
            nextOffset = batch.endOffset();
            lastEpoch = batch.epoch();
        }
        return batches;
    }
}
