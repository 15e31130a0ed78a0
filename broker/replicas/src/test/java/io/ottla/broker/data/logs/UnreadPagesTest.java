package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.ColdRead;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which fresh records leave the page cache. A shard has 64 MiB of it, so it keeps the newest 4 MiB at least. */
class UnreadPagesTest {
    private static final int MIB = 1 << 20;
    private static final int THIS_BROKER = SimulatedBroker.NODE_ID;
    private static final int OTHER_BROKER = 2;
    private static final int NO_LEADER = -1;

    private final SimulatedBroker broker = SimulatedBroker.start(16);
    private Uuid topicId;

    @Test
    void aFollowerWithoutReadersKeepsOnlyItsLast15Seconds() {
        createTopicLedBy(OTHER_BROKER);

        appendAMibEachSecond(15);
        assertThat(evictedMib()).isZero();

        appendAMibEachSecond(5);
        assertThat(evictedMib()).isEqualTo(5);
    }

    @Test
    void aFollowerWithLittleTrafficKeepsOlderRecordsToo() {
        createTopicLedBy(OTHER_BROKER);
        appendAMibEachSecond(3);

        broker.advance(60_000);
        appendAMibEachSecond(1);

        assertThat(evictedMib()).isZero();
    }

    @Test
    void aLeaderKeepsItsRecords() {
        createTopicLedBy(THIS_BROKER);

        appendAMibEachSecond(20);

        assertThat(evictedMib()).isZero();
    }

    @Test
    void aNewLeaderKeepsTheRecordsThatItGotAsAFollower() {
        assertKeepsRecordsOnceLedBy(THIS_BROKER);
    }

    @Test
    void aFollowerKeepsItsRecordsDuringAnElection() {
        assertKeepsRecordsOnceLedBy(NO_LEADER);
    }

    private void assertKeepsRecordsOnceLedBy(int leader) {
        createTopicLedBy(OTHER_BROKER);
        appendAMibEachSecond(10);
        Partition neighbour = followerOnTheSameShardAndDisk();

        lead(topicId, 0, leader);
        appendAMibEachSecond(neighbour, 20);

        assertThat(broker.disk.pages().evictedUpTo().keySet())
                .isNotEmpty()
                .allMatch(file -> file.startsWith(neighbour.log().folder()));
    }

    @Test
    void aFollowerThatServesAConsumerKeepsItsRecordsUntilTheConsumerHasLeft() {
        createTopicLedBy(OTHER_BROKER);
        appendAMibEachSecond(1);
        partition().log().read(0, 0, AtLeast.NOTHING, 1);

        appendAMibEachSecond(20);
        assertThat(evictedMib()).isZero();

        broker.advance(300_000);
        appendAMibEachSecond(20);
        assertThat(evictedMib()).isPositive();
    }

    @Test
    void aFollowerKeepsTheRecordsThatItsCleanerWillRead() {
        createTopicLedBy(OTHER_BROKER, "cleanup.policy", "compact");

        appendAMibEachSecond(20);

        assertThat(evictedMib()).isZero();
    }

    @Test
    void anotherThreadLoadsEvictedRecordsBeforeTheShardReadsThem() {
        createTopicLedBy(OTHER_BROKER);
        appendAMibEachSecond(20);

        assertThat(partition().log().coldReads().before(0, MIB, ColdRead.Check.RECORDS))
                .isPresent();
    }

    @Test
    void evictedRecordsDoNotAgeTheCache() {
        createTopicLedBy(OTHER_BROKER);

        appendAMibEachSecond(70);

        assertThat(tableOf(partition()).environment().cacheClock().age()).isZero();
    }

    @Test
    void oldRecordsCountAsColdOnAFileSystemWithoutEvictions() {
        broker.disk.pages().becomeOpaque();
        createTopicLedBy(OTHER_BROKER);

        appendAMibEachSecond(70);

        assertThat(partition().log().coldReads().before(0, MIB, ColdRead.Check.RECORDS))
                .isPresent();
    }

    private void createTopicLedBy(int leader, String... configs) {
        topicId = broker.createTopic("topic", 1, configs);
        lead(topicId, 0, leader);
        tableOf(partition()).environment().jobs().requests().timeBy(broker::nowMs, broker::nowMs);
    }

    private Partition followerOnTheSameShardAndDisk() {
        Uuid id = broker.createTopic("other", 64);
        for (int index = 0; ; index++) {
            Partition other = broker.partition("other", index);
            if (other.log().share() == partition().log().share() && tableOf(other) == tableOf(partition())) {
                lead(id, index, OTHER_BROKER);
                return other;
            }
        }
    }

    private PartitionTable tableOf(Partition partition) {
        return broker.service.partitions().tableOf(partition.name());
    }

    private void lead(Uuid id, int partition, int leader) {
        broker.apply(new PartitionChangeRecord()
                .topicId(id)
                .partitionId(partition)
                .replicas(List.of(THIS_BROKER, OTHER_BROKER))
                .isr(List.of(THIS_BROKER, OTHER_BROKER))
                .leader(leader));
        broker.publishWithoutSettling();
        broker.settle();
    }

    private Partition partition() {
        return broker.partition("topic", 0);
    }

    private void appendAMibEachSecond(int seconds) {
        appendAMibEachSecond(partition(), seconds);
    }

    private void appendAMibEachSecond(Partition partition, int seconds) {
        for (int second = 0; second < seconds; second++) {
            ByteBuffer batch = new BatchBuilder()
                    .baseOffset(partition.log().logEndOffset())
                    .leaderEpoch(1)
                    .append(broker.nowMs(), new byte[1], new byte[MIB])
                    .build();
            partition.log().stage(batch, AppendOrigin.REPLICATION, 1, broker.nowMs());
            partition.log().write();
            broker.advance(1_000);
        }
    }

    private long evictedMib() {
        return broker.disk.pages().evictedUpTo().values().stream()
                        .mapToLong(bytes -> bytes)
                        .sum()
                / MIB;
    }
}
