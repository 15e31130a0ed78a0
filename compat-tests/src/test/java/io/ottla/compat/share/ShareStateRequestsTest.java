package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.util.List;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.StateBatch;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sends the requests by which the brokers of a mixed cluster use each other's share coordinators. */
class ShareStateRequestsTest extends OnQueueBroker {

    @BeforeEach
    void createState() {
        String key = queue.name + ":" + queue.topicId + ":0";
        ask(6, new FindCoordinatorRequestData().setKeyType((byte) 2).setCoordinatorKeys(List.of(key)));
        Await.until(
                WorkQueue.SOON,
                () -> "the share coordinator",
                () -> initialize(2, -1).equals("NONE"));
    }

    @Test
    void writesAreCombinedInAnyOrder() {
        assertThat(summary()).isEqualTo("epochs 2/0, start -1, complete -1");
        assertThat(read(4)).isEqualTo("epoch 2, start -1, []");

        assertThat(write(2, 4, 5, batch(12, 14, 2, 1), batch(0, 9, 0, 2))).isEqualTo("NONE");
        assertThat(write(2, 4, 3, batch(8, 20, 0, 1))).isEqualTo("NONE");

        assertThat(read(4)).isEqualTo("epoch 2, start 5, [5-9 0 2, 10-11 0 1, 12-14 2 1, 15-20 0 1]");
        assertThat(summary()).isEqualTo("epochs 2/4, start 5, complete 3");
    }

    @Test
    void olderAndNegativeEpochsAreRefused() {
        read(4);

        assertThat(List.of(read(3), write(2, 3, 0))).containsOnly("FENCED_LEADER_EPOCH");
        assertThat(List.of(initialize(1, 0), write(1, 4, 0))).containsOnly("FENCED_STATE_EPOCH");
        assertThat(List.of(read(-1), write(-1, 4, 0), write(2, -1, 0), initialize(-1, 0)))
                .containsOnly("INVALID_REQUEST");
    }

    @Test
    void aDeletedStateHasOnlyASummary() {
        assertThat(List.of(delete(), delete())).containsOnly("NONE");

        assertThat(List.of(read(0), write(2, 0, 0))).containsOnly("INVALID_REQUEST");
        assertThat(summary()).isEqualTo("epochs 0/0, start -1, complete -1");
    }

    private static StateBatch batch(long firstOffset, long lastOffset, int state, int count) {
        return new StateBatch()
                .setFirstOffset(firstOffset)
                .setLastOffset(lastOffset)
                .setDeliveryState((byte) state)
                .setDeliveryCount((short) count);
    }

    private String initialize(int stateEpoch, long startOffset) {
        var partition = new InitializeShareGroupStateRequestData.PartitionData()
                .setStateEpoch(stateEpoch)
                .setStartOffset(startOffset);
        var topic = new InitializeShareGroupStateRequestData.InitializeStateData()
                .setTopicId(queue.topicId)
                .setPartitions(List.of(partition));
        var request = new InitializeShareGroupStateRequestData()
                .setGroupId(queue.name)
                .setTopics(List.of(topic));
        var response = (InitializeShareGroupStateResponseData) ask(0, request);
        var result = response.results().getFirst().partitions().getFirst();
        return Errors.forCode(result.errorCode()).name();
    }

    private String write(int stateEpoch, int leaderEpoch, long startOffset, StateBatch... batches) {
        var partition = new WriteShareGroupStateRequestData.PartitionData()
                .setStateEpoch(stateEpoch)
                .setLeaderEpoch(leaderEpoch)
                .setStartOffset(startOffset)
                .setDeliveryCompleteCount(3)
                .setStateBatches(List.of(batches));
        var topic = new WriteShareGroupStateRequestData.WriteStateData()
                .setTopicId(queue.topicId)
                .setPartitions(List.of(partition));
        var request =
                new WriteShareGroupStateRequestData().setGroupId(queue.name).setTopics(List.of(topic));
        var response = (WriteShareGroupStateResponseData) ask(1, request);
        var result = response.results().getFirst().partitions().getFirst();
        return Errors.forCode(result.errorCode()).name();
    }

    private String read(int leaderEpoch) {
        var partition = new ReadShareGroupStateRequestData.PartitionData().setLeaderEpoch(leaderEpoch);
        var topic = new ReadShareGroupStateRequestData.ReadStateData()
                .setTopicId(queue.topicId)
                .setPartitions(List.of(partition));
        var request =
                new ReadShareGroupStateRequestData().setGroupId(queue.name).setTopics(List.of(topic));
        var response = (ReadShareGroupStateResponseData) ask(0, request);
        var result = response.results().getFirst().partitions().getFirst();
        List<String> batches = result.stateBatches().stream()
                .map(batch -> "%d-%d %d %d"
                        .formatted(
                                batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                .toList();
        return result.errorCode() == 0
                ? "epoch %d, start %d, %s".formatted(result.stateEpoch(), result.startOffset(), batches)
                : Errors.forCode(result.errorCode()).name();
    }

    private String delete() {
        var partition = new DeleteShareGroupStateRequestData.PartitionData();
        var topic = new DeleteShareGroupStateRequestData.DeleteStateData()
                .setTopicId(queue.topicId)
                .setPartitions(List.of(partition));
        var request =
                new DeleteShareGroupStateRequestData().setGroupId(queue.name).setTopics(List.of(topic));
        var response = (DeleteShareGroupStateResponseData) ask(0, request);
        var result = response.results().getFirst().partitions().getFirst();
        return Errors.forCode(result.errorCode()).name();
    }

    private String summary() {
        var partition = new ReadShareGroupStateSummaryRequestData.PartitionData();
        var topic = new ReadShareGroupStateSummaryRequestData.ReadStateSummaryData()
                .setTopicId(queue.topicId)
                .setPartitions(List.of(partition));
        var request = new ReadShareGroupStateSummaryRequestData()
                .setGroupId(queue.name)
                .setTopics(List.of(topic));
        var response = (ReadShareGroupStateSummaryResponseData) ask(1, request);
        var result = response.results().getFirst().partitions().getFirst();
        return "epochs %d/%d, start %d, complete %d"
                .formatted(
                        result.stateEpoch(),
                        result.leaderEpoch(),
                        result.startOffset(),
                        result.deliveryCompleteCount());
    }

    private ApiMessage ask(int version, ApiMessage request) {
        try (ShareConnection connection = new ShareConnection(broker.target())) {
            return connection.ask(version, request).data();
        }
    }
}
