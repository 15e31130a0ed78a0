package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.storage.log.OffsetRange;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FetchResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests readers of a leader whose second of three batches is damaged, while other brokers have replicas. */
class DamagedReplicaTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1);

    @BeforeEach
    void fill() {
        broker.service.jobs().requests().timeBy(broker::nowMs, broker::nowMs);
        topic.requests.appendAll(ReplicatedTopic.NAME, 0, "a", "b", "c");
    }

    private void flip(int position) throws IOException {
        Path file = topic.partition().log().folder().resolve("00000000000000000000.log");
        broker.disk.flipBit(file, 8L * (Records.batch(0, "a").sizeInBytes() + position));
    }

    private String read(long offset) {
        FetchResponse.PartitionData data = topic.requests.read(ReplicatedTopic.NAME, 0, offset);
        return data.errorCode() == 0
                ? String.join(" ", Records.values(data.records()))
                : ErrorCode.forCode(data.errorCode()).name();
    }

    private void noteHole(long offset) {
        ShardWiring wiring =
                broker.service.partitions().wiringOf(topic.partition().name());
        wiring.shard().send(turn -> wiring.failures().damaged(topic.partition(), offset, offset + 1, turn));
        broker.settle();
    }

    /** The positions are in the offset, the length, the leader epoch and the record. */
    @ParameterizedTest
    @ValueSource(ints = {6, 10, 14, 65})
    void aNewLeaderRefusesOnlyTheDamagedBatch(int position) throws IOException {
        topic.elect(2);
        flip(position);
        topic.leadAgain();

        assertThat(read(0)).isEqualTo("0:a");
        assertThat(read(1)).isEqualTo("KAFKA_STORAGE_ERROR");
        assertThat(read(2)).isEqualTo("2:c");
        assertThat(topic.partition().log().health().damage()).containsExactly(new OffsetRange(1, 2));
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 10, 14, 65})
    void aByteThatChangesJustAfterAReadReachesNoConsumer(int position) throws IOException {
        broker.advance(500);
        assertThat(read(0)).isEqualTo("0:a 1:b 2:c");
        flip(position);

        assertThat(List.of(read(0), read(0), read(1)))
                .containsExactly("KAFKA_STORAGE_ERROR", "0:a", "KAFKA_STORAGE_ERROR");
    }

    @Test
    void aLargeReadIsCheckedToo() throws IOException {
        topic.requests.appendAll(ReplicatedTopic.NAME, 0, "d".repeat(100_000));
        broker.advance(500);
        assertThat(read(0)).startsWith("0:a 1:b 2:c 3:d");
        flip(90_000);

        assertThat(List.of(read(0), read(0))).containsExactly("KAFKA_STORAGE_ERROR", "0:a 1:b 2:c");
    }

    @Test
    void aFollowerThatHasFallenBehindGetsCheckedRecords() throws IOException {
        flip(14);
        broker.advance(2_000);
        assertThat(topic.fetch(ReplicatedTopic.TWO, 1).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
    }

    /** The changed leader epoch shows that nothing was checked. */
    @Test
    void readersAtTheEndPayForNoCheck() throws IOException {
        flip(14);
        broker.advance(200);
        assertThat(read(0)).isEqualTo("0:a 1:b 2:c");
        broker.advance(700);
        assertThat(topic.fetch(ReplicatedTopic.TWO, 1).errorCode()).isZero();
    }

    @Test
    @Guarantee("replica-repair")
    void noReaderPassesKnownDamage() {
        noteHole(1);
        assertThat(read(0)).isEqualTo("0:a");
        assertThat(read(1)).isEqualTo("KAFKA_STORAGE_ERROR");
        broker.advance(31_000);
        assertThat(read(1)).isEqualTo("KAFKA_STORAGE_ERROR");
    }

    private void noteLackedByAll(long offset) {
        ShardWiring wiring =
                broker.service.partitions().wiringOf(topic.partition().name());
        wiring.shard().send(turn -> wiring.coldReads().skipBy((partition, damage, asked) -> asked == offset));
        broker.settle();
    }

    @Test
    void readersSkipOnlyTheRangesThatAreGivenUp() {
        noteHole(0);
        noteHole(2);
        assertThat(read(0)).isEqualTo("KAFKA_STORAGE_ERROR");

        noteLackedByAll(0);

        assertThat(read(0)).isEqualTo("1:b");
        assertThat(read(2)).isEqualTo("KAFKA_STORAGE_ERROR");
    }

    @Test
    void aFollowerGivesItsLeaderTheNextBatchThatItCanRead() {
        noteHole(1);
        topic.elect(2);
        int epoch = topic.partition().leadership().epoch();

        assertThat(Records.values(topic.fetch(ReplicatedTopic.TWO, 1, epoch).records()))
                .containsExactly("2:c");
        FetchResponse.PartitionData afterItsEnd = topic.fetch(ReplicatedTopic.TWO, 9, epoch);
        assertThat(afterItsEnd.errorCode()).isZero();
        assertThat(Records.values(afterItsEnd.records())).isEmpty();
        assertThat(topic.fetch(ReplicatedTopic.THREE, 1, epoch).errorCode()).isNotZero();
    }
}
