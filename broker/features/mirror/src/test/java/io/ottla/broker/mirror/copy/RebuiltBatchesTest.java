package io.ottla.broker.mirror.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.MirroredTopic;
import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the copying of a source that builds its batches anew for each fetch. A text such as {@code ab|-d} describes an
 * answer from offset 0 on: a letter is a record, a dash an offset without one, and a bar the end of a batch.
 */
class RebuiltBatchesTest {
    private static final long SOURCE_END = 100;

    private MirroredTopic topic;
    private Copy copy;

    private void begin(String cleanupPolicy, ByteBuffer copied) {
        topic = new MirroredTopic(cleanupPolicy);
        copy = topic.onShard((partition, turn) ->
                new Copy(partition, partition.settings().mirror().orElseThrow(), -1, turn.nowMs()));
        reconnect();
        assertThat(answer(copied)).isEmpty();
    }

    private void reconnect() {
        copy.fail("the connection is lost");
        assertThat(copy.located(0, 0)).isEmpty();
    }

    private Optional<Setback> answer(ByteBuffer records) {
        var data = new FetchResponse.PartitionData().logStartOffset(0).highWatermark(SOURCE_END);
        return topic.onShard((partition, turn) -> copy.take(data, records, turn.nowMs()));
    }

    /** A partition stops only when a second response confirms the difference. */
    private Optional<Setback> answerTwice(ByteBuffer records) {
        answer(records);
        return answer(records);
    }

    /** Leaves out the batches without records. */
    private static ByteBuffer batches(String text, Compression compression) {
        ByteBuffer all = ByteBuffer.allocate(1024);
        long offset = 0;
        for (String part : text.split("\\|", -1)) {
            BatchBuilder batch = new BatchBuilder().baseOffset(offset).compression(compression);
            for (byte letter : Records.bytes(part)) {
                ByteBuffer bytes = ByteBuffer.wrap(new byte[] {letter});
                if (letter != '-') {
                    batch.append(new BatchRecord(offset, 1_000, bytes, bytes, List.of()));
                }
                offset++;
            }
            if (batch.recordCount() > 0) {
                all.put(batch.build());
            }
        }
        return all.flip();
    }

    private List<RecordBatch> stored() {
        return Records.batches(fetch().records());
    }

    private FetchResponse.PartitionData fetch() {
        var request = Requests.fetchRequest(MirroredTopic.NAME, Requests.at(0, 0));
        return Requests.only(topic.broker.call(new Requests(topic.broker).fetch, Requests.FETCH, request));
    }

    @ParameterizedTest
    @CsvSource({
        "delete, abc, abc|de, 0:a 1:b 2:c 3:d 4:e",
        "delete, abc, --|cde, 0:a 1:b 2:c 3:d 4:e",
        "delete, ab|c, abcde, 0:a 1:b 2:c 3:d 4:e",
        "delete, abc, a|b|c|d|e, 0:a 1:b 2:c 3:d 4:e",
        "compact, abc, a--de, 0:a 1:b 2:c 3:d 4:e",
        "compact, abc, --|--e, 0:a 1:b 2:c 4:e"
    })
    void theSameRecordsInOtherBatchesAreStoredOnce(String policy, String copied, String next, String expected) {
        for (boolean isNewConnection : List.of(true, false)) {
            begin(policy, batches(copied, Compression.NONE));
            if (isNewConnection) {
                reconnect();
            }

            assertThat(answer(batches(next, Compression.GZIP))).isEmpty();

            assertThat(String.join(" ", Records.values(fetch().records()))).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "delete, abc, --|xde",
        "delete, abc, axcde",
        "delete, abc, ---de",
        "compact, abc, x--de",
        "compact, a-c, -x-de"
    })
    void otherRecordsStopThePartition(String policy, String copied, String next) {
        for (boolean isNewConnection : List.of(true, false)) {
            begin(policy, batches(copied, Compression.NONE));
            if (isNewConnection) {
                reconnect();
            }

            assertThat(answerTwice(batches(next, Compression.GZIP))).containsInstanceOf(Setback.Stop.class);

            assertThat(topic.partition().log().logEndOffset()).isEqualTo(3);
        }
    }

    private static ByteBuffer ofTransaction(long producerId, String... values) {
        return Records.builder(1_000, values)
                .producer(producerId, (short) 2, 40)
                .transactional()
                .build();
    }

    @Test
    void theRestOfABatchKeepsItsProducerAndSequence() {
        begin("delete", ofTransaction(7, "a", "b"));

        assertThat(answer(ofTransaction(7, "a", "b", "c"))).isEmpty();

        RecordBatch rest = stored().getLast();
        assertThat(List.of(rest.baseOffset(), rest.producerId(), (long) rest.baseSequence()))
                .containsExactly(2L, 7L, 42L);
        assertThat(rest.isTransactional()).isTrue();
    }

    @Test
    void theSameRecordsOfAnotherTransactionStopThePartition() {
        begin("delete", ofTransaction(7, "a", "b"));
        reconnect();

        assertThat(answerTwice(ofTransaction(8, "a", "b"))).containsInstanceOf(Setback.Stop.class);
    }
}
