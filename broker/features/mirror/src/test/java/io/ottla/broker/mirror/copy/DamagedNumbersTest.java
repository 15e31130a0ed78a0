package io.ottla.broker.mirror.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.MirroredTopic;
import io.ottla.broker.api.Records;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests responses in which the network has changed a number. The mirror has copied the offsets 0 to 7 of 100. */
class DamagedNumbersTest {
    private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);
    private static final long COPIED_END = 8;
    private static final long SOURCE_END = 100;

    private final MirroredTopic topic = new MirroredTopic("delete");
    private final Copy copy = topic.onShard((partition, turn) ->
            new Copy(partition, partition.settings().mirror().orElseThrow(), -1, turn.nowMs()));

    DamagedNumbersTest() {
        assertThat(copy.located(0, 0)).isEmpty();
        for (long offset = 0; offset < COPIED_END; offset += 2) {
            assertThat(answer(0, batchAt(offset, "a", "b"))).isEmpty();
        }
    }

    private Optional<Setback> answer(long sourceStart, ByteBuffer records) {
        var data = new FetchResponse.PartitionData().logStartOffset(sourceStart).highWatermark(SOURCE_END);
        return topic.onShard((partition, turn) -> copy.take(data, records, turn.nowMs()));
    }

    private ByteBuffer batchAt(long offset, String... values) {
        ByteBuffer bytes = Records.builder(1_000, values).build();
        RecordBatch.at(bytes, 0).stampBaseOffset(offset);
        return bytes;
    }

    private PartitionLog log() {
        return topic.partition().log();
    }

    private long startAfterDeletion() {
        topic.onShard((partition, turn) -> copy.followStart());
        return log().logStartOffset();
    }

    @Test
    void aStartAfterTheFetchedOffsetIsRefused() {
        assertThat(answer(1L << 40, NO_RECORDS)).containsInstanceOf(Setback.Fault.class);
        assertThat(answer(1L << 40, NO_RECORDS)).containsInstanceOf(Setback.Fault.class);

        assertThat(startAfterDeletion()).isZero();
    }

    @Test
    void recordsAreDeletedOnlyAfterASecondResponse() {
        answer(4, NO_RECORDS);
        assertThat(startAfterDeletion()).isZero();

        answer(0, NO_RECORDS);
        answer(2, NO_RECORDS);
        assertThat(startAfterDeletion()).isZero();

        answer(2, NO_RECORDS);
        assertThat(startAfterDeletion()).isEqualTo(2);
    }

    @Test
    void oneListedStartDeletesNothing() {
        copy.fail("the connection is lost");

        copy.located(16, 0);

        assertThat(startAfterDeletion()).isZero();
    }

    @Test
    void aGapIsPassedOnlyAfterASecondResponse() {
        answer(0, batchAt(COPIED_END + 4, "c"));
        assertThat(log().logEndOffset()).isEqualTo(COPIED_END);

        answer(0, batchAt(COPIED_END + 4, "c"));
        assertThat(log().logEndOffset()).isEqualTo(COPIED_END + 5);
    }

    @Test
    void aBatchWhoseOffsetIsTooLowIsNotSkipped() {
        ByteBuffer records = ByteBuffer.allocate(1_000)
                .put(batchAt(0, "c"))
                .put(batchAt(COPIED_END + 1, "d"))
                .put(batchAt(COPIED_END + 2, "e"));

        answer(0, records.flip());

        assertThat(log().logEndOffset()).isEqualTo(COPIED_END);
    }

    @Test
    void onlyTheSecondDifferenceStopsThePartition() {
        assertThat(answer(0, batchAt(COPIED_END - 1, "c", "d"))).containsInstanceOf(Setback.Fault.class);
        assertThat(answer(0, batchAt(COPIED_END - 1, "c", "d"))).containsInstanceOf(Setback.Stop.class);
    }
}
