package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.ottla.wire.message.OffsetFetchResponse;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how a group coordinator treats offsets of deleted topics, and of new topics with the same name. */
class FormerTopicsTest {
    /** The last version of OffsetFetch with topic names. Later versions have topic ids. */
    private static final int BY_NAME = 9;

    private static final long PRODUCER = 7;

    private final MachineRun run = new MachineRun(1);
    private final Uuid former = run.createTopic("topic", 1);

    @Test
    void offsetsAreDeletedWithTheirTopic() {
        commit(former, 500);
        run.deleteTopic(former);
        assertThat(run.machine.offsets().count()).isZero();
    }

    @Test
    void offsetsOfATopicDeletedDuringLoadingAreRemoved() {
        commit(former, 500);
        run.advance(60_000);
        run.deleteTopicWhileLoading(former);
        run.createTopic("topic", 2);

        assertThat(fetched()).isEqualTo(-1);
        assertThat(fetch(null).topics()).isEmpty();
        run.advance(MachineRun.RETENTION_CHECK_MS);
        assertThat(run.machine.offsets().count()).isZero();
    }

    @Test
    void aRecentOffsetDoesNotPassToATopicThatIsCreatedAfterLoading() {
        commit(former, 500);
        run.deleteTopicWhileLoading(former);
        run.createTopic("topic", 2);

        assertThat(fetched()).isEqualTo(-1);
        assertThat(fetch(null).topics()).isEmpty();
    }

    @Test
    void offsetsOfAMissedDeletionGoEvenIfNoTopicTakesTheName() {
        commit(former, 500);
        run.deleteTopicWhileLoading(former);
        run.advance(MachineRun.RETENTION_CHECK_MS);

        assertThat(run.machine.offsets().count()).isZero();
    }

    /** A client may learn of a new topic earlier than the coordinator. */
    @Test
    void anOffsetMayArriveBeforeTheImageWithItsTopic() {
        commit(new Uuid(9, 9), 3);
        assertThat(fetched()).isEqualTo(3);
    }

    /** The old offset is from a client that does not know of the deletion yet. */
    @Test
    void removingOldOffsetsKeepsPendingOnesOfTheNewTopic() {
        run.deleteTopicWhileLoading(former);
        Uuid next = run.createTopic("topic", 2);
        commit(former, 500);
        run.commitInTransaction(
                PRODUCER,
                new TxnOffsetCommitRequest()
                        .groupId("group")
                        .topics(List.of(new TxnOffsetCommitRequestTopic()
                                .name("topic")
                                .topicId(next)
                                .partitions(List.of(new TxnOffsetCommitRequestPartition()
                                        .partitionIndex(0)
                                        .committedOffset(4))))));
        run.advance(2 * MachineRun.RETENTION_CHECK_MS);
        run.machine.endTransaction(PRODUCER, true);

        assertThat(fetched()).isEqualTo(4);
        run.advance(2 * MachineRun.RETENTION_CHECK_MS);
        assertThat(fetched()).isEqualTo(4);
    }

    private void commit(Uuid topicId, long offset) {
        run.ask(
                10,
                new OffsetCommitRequest()
                        .groupId("group")
                        .topics(List.of(new OffsetCommitRequestTopic()
                                .name("topic")
                                .topicId(topicId)
                                .partitions(List.of(new OffsetCommitRequestPartition()
                                        .partitionIndex(0)
                                        .committedOffset(offset))))));
    }

    private long fetched() {
        return fetch(List.of(new OffsetFetchRequestTopics().name("topic").partitionIndexes(List.of(0))))
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .committedOffset();
    }

    private OffsetFetchResponseGroup fetch(List<OffsetFetchRequestTopics> topics) {
        OffsetFetchRequestGroup group =
                new OffsetFetchRequestGroup().groupId("group").topics(topics);
        return ((OffsetFetchResponse) run.ask(BY_NAME, new OffsetFetchRequest().groups(List.of(group))))
                .groups()
                .getFirst();
    }
}
