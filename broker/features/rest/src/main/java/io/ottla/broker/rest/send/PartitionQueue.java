package io.ottla.broker.rest.send;

import io.ottla.broker.peer.client.Reply;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The records of one request for one partition. They go out in their order, in one batch at a time. A batch is repeated
 * with the same sequence until a leader stores or refuses it, so that the leader can tell a repetition.
 *
 * <p>A pure state machine, used by the request's thread.
 */
final class PartitionQueue {
    private final int partition;
    private final List<Outgoing> records;
    private final Receipt[] receipts;

    /** The indexes of the records behind the open batch. */
    private final Deque<Integer> waiting = new ArrayDeque<>();

    /** The indexes of the records in the open batch. */
    private final List<Integer> open = new ArrayList<>();

    private int batchBytesMax;
    private int openBytes;
    private int attempts;
    private Optional<Writer> writer = Optional.empty();
    private String obstacle = "its leader has not responded";

    /** @param receipts gets the outcome of each record, at its index in {@code records} */
    PartitionQueue(int partition, List<Outgoing> records, Receipt[] receipts, int batchBytesMax) {
        this.partition = partition;
        this.records = records;
        this.receipts = receipts;
        this.batchBytesMax = batchBytesMax;
    }

    int partition() {
        return partition;
    }

    void add(int index) {
        waiting.add(index);
    }

    boolean isDone() {
        return waiting.isEmpty() && open.isEmpty();
    }

    /** Empty until {@link #writeBy}, and when the writer's epochs are used up. */
    Optional<Writer> writer() {
        return writer;
    }

    void writeBy(Writer given) {
        writer = Optional.of(given);
    }

    /** Builds the batch for another attempt. Each attempt has its own bytes, since a leader stamps them in place. */
    ByteBuffer nextAttempt() {
        if (open.isEmpty()) {
            openBatch();
        }
        attempts++;
        Writer by = writer.orElseThrow();
        var batch = new BatchBuilder(openBytes).producer(by.producerId(), by.epoch(), by.nextSequence());
        for (int index : open) {
            Outgoing record = records.get(index);
            batch.append(record.timestampMs(), record.key(), record.value(), record.headers());
        }
        return batch.build();
    }

    private void openBatch() {
        attempts = 0;
        openBytes = RecordBatch.HEADER_SIZE;
        do {
            openBytes += records.get(waiting.getFirst()).bytesMax();
            open.add(waiting.removeFirst());
        } while (!waiting.isEmpty()
                && openBytes + records.get(waiting.getFirst()).bytesMax() <= batchBytesMax);
    }

    /** Notes why the open batch is not stored yet. */
    void heldUpBy(String reason) {
        obstacle = reason;
    }

    /**
     * Takes the leader's response to the latest attempt.
     *
     * @return false if the next attempt should wait for a moment
     */
    boolean answered(ProduceResponse.PartitionProduceResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error == ErrorCode.NONE) {
            stored(response);
            return true;
        }
        obstacle = reasonFor(error, response.errorMessage());
        if (error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER || error == ErrorCode.UNKNOWN_PRODUCER_ID) {
            // The leader has lost earlier batches. It lacks this one too, or it would have known its sequence.
            closeBatch();
            return false;
        }
        if (error.isRetriable() && error != ErrorCode.CORRUPT_MESSAGE) {
            return false;
        }
        refused(error, response);
        return true;
    }

    private void stored(ProduceResponse.PartitionProduceResponse response) {
        long offset = response.baseOffset();
        for (int index : open) {
            long timestampMs = response.logAppendTimeMs() == RecordBatch.NO_TIMESTAMP
                    ? records.get(index).timestampMs()
                    : response.logAppendTimeMs();
            receipts[index] = new Receipt.Stored(partition, offset++, timestampMs);
        }
        writer = Optional.of(writer.orElseThrow().after(open.size()));
        open.clear();
    }

    /** A leader refuses a whole batch for one record. The other records then go out again. */
    private void refused(ErrorCode error, ProduceResponse.PartitionProduceResponse response) {
        boolean isTooLarge = error == ErrorCode.MESSAGE_TOO_LARGE || error == ErrorCode.RECORD_LIST_TOO_LARGE;
        if (mayBeStored(error)) {
            failOpenBatch(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "Partition " + partition + " has not acknowledged the record, but may have it."
                            + " The last attempt for its batch has failed: " + obstacle);
        } else if (!response.recordErrors().isEmpty()) {
            response.recordErrors()
                    .forEach(fault -> receipts[open.get(fault.batchIndex())] =
                            new Receipt.Failed(error, reasonFor(error, fault.batchIndexErrorMessage())));
        } else if (isTooLarge && open.size() > 1) {
            batchBytesMax = openBytes / 2;
        } else {
            failOpenBatch(error, obstacle);
        }
        closeBatch();
    }

    /**
     * A leader checks a batch before it looks for a repetition. So an earlier attempt may be stored, if the topic's rules
     * have changed since, and another batch would double it. An internal error may come after the append.
     */
    private boolean mayBeStored(ErrorCode error) {
        return attempts > 1 || error == ErrorCode.UNKNOWN_SERVER_ERROR;
    }

    private void failOpenBatch(ErrorCode error, String message) {
        var failure = new Receipt.Failed(error, message);
        open.forEach(index -> receipts[index] = failure);
    }

    /** Puts the records without a receipt back in front. */
    private void closeBatch() {
        open.reversed().stream().filter(index -> receipts[index] == null).forEach(waiting::addFirst);
        open.clear();
        writer = writer.flatMap(Writer::afterFailure);
    }

    /** Fails all records that are left. */
    void giveUp(ErrorCode error, String message) {
        if (!open.isEmpty()) {
            closeBatch();
        }
        var failure = new Receipt.Failed(error, message);
        waiting.forEach(index -> receipts[index] = failure);
        waiting.clear();
    }

    String obstacle() {
        return obstacle;
    }

    /** @param message may be null */
    private static String reasonFor(ErrorCode error, String message) {
        if (error == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
            return "The leader does not let this node write to the topic. Add the nodes to super.users";
        }
        return Reply.of(error.code(), message).reason();
    }
}
