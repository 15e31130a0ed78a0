package io.ottla.broker.api.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.AlterPartitionRequest;
import io.ottla.wire.message.AlterPartitionRequest.BrokerState;
import io.ottla.wire.message.AlterPartitionRequest.PartitionData;
import io.ottla.wire.message.AlterPartitionRequest.TopicData;
import io.ottla.wire.message.AlterPartitionResponse;
import io.ottla.wire.record.metadata.PartitionRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests AlterPartition, by which a leader reports the in-sync replicas. Broker 1 leads a partition with a replica on
 * broker 2. Both have broker epoch 0.
 */
class AlterPartitionTest {
    private static final Uuid TOPIC = new Uuid(1, "t".hashCode());
    private static final int WITHOUT_EPOCHS = 2;
    private static final int WITH_EPOCHS = 3;

    private final DecidingController controller = new DecidingController(BrokerConfigs.of(Map.of()));
    private final AlterPartitionHandler handler = new AlterPartitionHandler(controller);

    AlterPartitionTest() {
        controller.addBroker(1, "PLAINTEXT");
        controller.addBroker(2, "PLAINTEXT");
        controller.addTopic("t");
        controller.apply(new PartitionRecord()
                .topicId(TOPIC)
                .partitionId(0)
                .replicas(List.of(1, 2))
                .isr(List.of(1))
                .leader(1)
                .leaderEpoch(0)
                .partitionEpoch(0)
                .directories(List.of(new Uuid(0, 1), new Uuid(0, 1))));
    }

    private AlterPartitionResponse send(int version, long brokerEpoch, PartitionData... partitions) {
        AlterPartitionRequest request = new AlterPartitionRequest()
                .brokerId(1)
                .brokerEpoch(brokerEpoch)
                .topics(List.of(new TopicData().topicId(TOPIC).partitions(List.of(partitions))));
        return Calls.call(handler, version, request, AlterPartitionResponse::read);
    }

    private static BrokerState member(int id, long epoch) {
        return new BrokerState().brokerId(id).brokerEpoch(epoch);
    }

    @Test
    void theIsrIsNamedWithoutEpochsInVersion2() {
        AlterPartitionResponse response = send(
                WITHOUT_EPOCHS,
                0,
                new PartitionData().newIsr(List.of(1, 2)),
                new PartitionData().partitionIndex(5).newIsr(List.of(1)));

        assertThat(response.topics().getFirst().topicId()).isEqualTo(TOPIC);
        assertThat(response.topics().getFirst().partitions())
                .containsExactly(
                        new AlterPartitionResponse.PartitionData()
                                .leaderId(1)
                                .isr(List.of(1, 2))
                                .partitionEpoch(1),
                        new AlterPartitionResponse.PartitionData()
                                .partitionIndex(5)
                                .errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()));
    }

    @Test
    void theEpochsOfVersion3AreChecked() {
        PartitionData restarted = new PartitionData().newIsrWithEpochs(List.of(member(1, 0), member(2, 4)));
        // When the controller refuses the request with "restarted", it also raises the partition epoch to 1. So it
        // refuses a late copy of that request, too.
        PartitionData same =
                new PartitionData().partitionEpoch(1).newIsrWithEpochs(List.of(member(1, 0), member(2, 0)));

        assertThat(errorOf(send(WITH_EPOCHS, 0, restarted))).isEqualTo(ErrorCode.INELIGIBLE_REPLICA.code());
        assertThat(errorOf(send(WITH_EPOCHS, 0, same))).isEqualTo(ErrorCode.NONE.code());
    }

    private static short errorOf(AlterPartitionResponse response) {
        return response.topics().getFirst().partitions().getFirst().errorCode();
    }

    @Test
    void aRequestWithAWrongBrokerEpochIsRefusedAsAWhole() {
        AlterPartitionResponse response = send(WITHOUT_EPOCHS, 3, new PartitionData().newIsr(List.of(1)));

        assertThat(response.errorCode()).isEqualTo(ErrorCode.STALE_BROKER_EPOCH.code());
        assertThat(response.topics()).isEmpty();
    }

    @Test
    void anUnknownRecoveryStateIsInvalid() {
        PartitionData unknown = new PartitionData().leaderRecoveryState((byte) 2);
        AlterPartitionRequest request =
                new AlterPartitionRequest().topics(List.of(new TopicData().partitions(List.of(unknown))));

        assertThat(handler.refusal(request)).isEqualTo(ErrorCode.INVALID_REQUEST);
    }
}
