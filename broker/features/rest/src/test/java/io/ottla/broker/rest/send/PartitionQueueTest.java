package io.ottla.broker.rest.send;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PartitionQueueTest {
    private final Receipt[] receipts = new Receipt[3];
    private final PartitionQueue queue = new PartitionQueue(
            0,
            Collections.nCopies(3, new Outgoing(OptionalInt.empty(), 5, null, ByteBuffer.allocate(100), List.of())),
            receipts,
            1_000);

    PartitionQueueTest() {
        IntStream.range(0, 3).forEach(queue::add);
        queue.writeBy(new Writer(7, (short) 0, 10));
    }

    private String nextAttempt() {
        RecordBatch batch = RecordBatch.at(queue.nextAttempt(), 0);
        return batch.recordCount() + " records, epoch " + batch.producerEpoch() + ", sequence " + batch.baseSequence();
    }

    private static ProduceResponse.PartitionProduceResponse response(ErrorCode error) {
        return new ProduceResponse.PartitionProduceResponse()
                .errorCode(error.code())
                .baseOffset(40);
    }

    private static ProduceResponse.PartitionProduceResponse secondIsInvalid() {
        return response(ErrorCode.INVALID_RECORD)
                .recordErrors(List.of(new ProduceResponse.BatchIndexAndErrorMessage().batchIndex(1)));
    }

    @Test
    void aRepetitionHasTheSameSequence() {
        assertThat(nextAttempt()).isEqualTo("3 records, epoch 0, sequence 10");
        queue.answered(response(ErrorCode.NOT_LEADER_OR_FOLLOWER));
        assertThat(nextAttempt()).isEqualTo("3 records, epoch 0, sequence 10");
        queue.answered(response(ErrorCode.NONE));

        assertThat(receipts[2]).isEqualTo(new Receipt.Stored(0, 42, 5));
        assertThat(queue.writer()).contains(new Writer(7, (short) 0, 13));
    }

    @Test
    void theNextRequestCannotPassForABatchThatWasGivenUp() {
        nextAttempt();
        queue.giveUp(ErrorCode.REQUEST_TIMED_OUT, "late");

        assertThat(receipts).containsOnly(new Receipt.Failed(ErrorCode.REQUEST_TIMED_OUT, "late"));
        assertThat(queue.writer()).contains(new Writer(7, (short) 1, 0));
    }

    @Test
    void aLeaderThatHasLostEarlierBatchesGetsANewEpoch() {
        nextAttempt();
        queue.answered(response(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER));

        assertThat(nextAttempt()).isEqualTo("3 records, epoch 1, sequence 0");
    }

    @Test
    void theSoundRecordsOfARefusedBatchGoOutAgain() {
        nextAttempt();
        queue.answered(secondIsInvalid());
        assertThat(nextAttempt()).startsWith("2 records");
        queue.answered(response(ErrorCode.NONE));

        assertThat(receipts[1]).isInstanceOf(Receipt.Failed.class);
        assertThat(receipts[2]).isEqualTo(new Receipt.Stored(0, 41, 5));
    }

    @Test
    void aBatchThatMayBeStoredIsNotRegrouped() {
        nextAttempt();
        nextAttempt();
        queue.answered(secondIsInvalid());

        assertThat(queue.isDone()).isTrue();
        assertThat(receipts).hasOnlyElementsOfType(Receipt.Failed.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"INVALID_RECORD", "MESSAGE_TOO_LARGE", "TOPIC_AUTHORIZATION_FAILED"})
    void theRefusalOfARepetitionLeavesOpenIfTheRecordsAreStored(ErrorCode refusal) {
        nextAttempt();
        queue.answered(response(ErrorCode.NOT_LEADER_OR_FOLLOWER));
        nextAttempt();
        queue.answered(refusal == ErrorCode.INVALID_RECORD ? secondIsInvalid() : response(refusal));

        assertThatAllFailWith(ErrorCode.REQUEST_TIMED_OUT);
    }

    @Test
    void aFailureInsideTheLeaderLeavesOpenIfTheRecordsAreStored() {
        nextAttempt();
        queue.answered(response(ErrorCode.UNKNOWN_SERVER_ERROR));

        assertThatAllFailWith(ErrorCode.REQUEST_TIMED_OUT);
    }

    @Test
    void theRefusalOfAFirstAttemptIsCertain() {
        nextAttempt();
        queue.answered(response(ErrorCode.TOPIC_AUTHORIZATION_FAILED));

        assertThatAllFailWith(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }

    private void assertThatAllFailWith(ErrorCode error) {
        assertThat(receipts)
                .extracting(receipt -> ((Receipt.Failed) receipt).error())
                .containsOnly(error);
    }

    @Test
    void aBatchThatIsTooLargeForTheLeaderIsDivided() {
        nextAttempt();
        queue.answered(response(ErrorCode.RECORD_LIST_TOO_LARGE));

        assertThat(nextAttempt()).startsWith("1 records");
    }
}
