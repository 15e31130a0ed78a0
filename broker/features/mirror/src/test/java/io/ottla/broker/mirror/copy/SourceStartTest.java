package io.ottla.broker.mirror.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.MirroredTopic;
import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the copying of a source whose log starts after the mirror's end. */
class SourceStartTest {
    private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

    private MirroredTopic topic;
    private Copy copy;

    private void begin(String cleanupPolicy, long sourceStart) {
        topic = new MirroredTopic(cleanupPolicy);
        copy = topic.onShard((partition, turn) ->
                new Copy(partition, partition.settings().mirror().orElseThrow(), -1, turn.nowMs()));
        while (!copy.isLocated()) {
            assertThat(copy.located(sourceStart, 0)).isEmpty();
        }
    }

    private Optional<Setback> answer(long sourceStart, long sourceEnd, ByteBuffer records) {
        var data = new FetchResponse.PartitionData().logStartOffset(sourceStart).highWatermark(sourceEnd);
        return topic.onShard((partition, turn) -> copy.take(data, records, turn.nowMs()));
    }

    /** The second response confirms a batch at an unexpected offset. */
    private void answerTwice(long sourceStart, long sourceEnd, ByteBuffer records) {
        assertThat(answer(sourceStart, sourceEnd, records)).isEmpty();
        assertThat(answer(sourceStart, sourceEnd, records)).isEmpty();
    }

    private ByteBuffer batchAt(long offset, String... values) {
        ByteBuffer bytes = Records.builder(topic.broker.nowMs(), values).build();
        RecordBatch.at(bytes, 0).stampBaseOffset(offset);
        return bytes;
    }

    private PartitionLog log() {
        return topic.partition().log();
    }

    /** DeleteRecords can start a log within a batch. An answer lacks records if other partitions have filled it. */
    @Test
    void aStartWithinABatchIsNoDivergence() {
        begin("delete", 11);

        assertThat(answer(11, 13, NO_RECORDS)).isEmpty();
        answerTwice(11, 13, batchAt(10, "a", "b", "c"));

        assertThat(log().logEndOffset()).isEqualTo(13);
    }

    /** A follower that was far behind begins at its leader's start, and may be elected before it has a record. */
    @Test
    void anEmptyLogThatBeginsWithinABatchTakesThatBatch() {
        begin("delete", 11);
        topic.onShard((partition, turn) -> {
            partition.log().truncateFullyAndStartAt(11, turn.nowMs());
            return partition;
        });

        answerTwice(11, 13, batchAt(10, "a", "b", "c"));
        topic.onShard((partition, turn) -> copy.followStart());

        assertThat(log().logStartOffset()).isEqualTo(11);
        assertThat(log().highWatermark()).isEqualTo(13);
    }

    @Test
    void aSourceWithoutRecordsGivesTheMirrorItsEnd() {
        begin("delete", 11);

        assertThat(answer(11, 11, NO_RECORDS)).isEmpty();

        assertThat(log().logEndOffset()).isEqualTo(11);
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact"})
    void aHugeStartIsReachedAndSurvivesAKill(String cleanupPolicy) {
        long start = 100_000_000_007L;
        begin(cleanupPolicy, start);

        assertThat(answer(start, start + 1, batchAt(start, "a"))).containsInstanceOf(Setback.Fault.class);
        assertThat(answer(start, start + 1, batchAt(start, "a"))).isEmpty();
        SimulatedBroker again = topic.broker.startAgain(topic.broker.disk.afterKill());

        PartitionLog recovered = again.partition(MirroredTopic.NAME, 0).log();
        assertThat(recovered.health().isDamaged()).isFalse();
        assertThat(recovered.logEndOffset()).isEqualTo(start + 1);
        var request = Requests.fetchRequest(MirroredTopic.NAME, Requests.at(0, start));
        var read = Requests.only(again.call(new Requests(again).fetch, Requests.FETCH, request));
        assertThat(Records.values(read.records())).containsExactly(start + ":a");
    }
}
