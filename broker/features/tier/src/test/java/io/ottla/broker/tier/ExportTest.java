package io.ottla.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.append.BatchSender;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.tier.export.Exporter;
import io.ottla.broker.tier.export.KafkaSegmentTopic;
import io.ottla.wire.io.Uuid;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** While Kafka's topic of remote segments exists, it gets two records for each upload and each deletion. */
class ExportTest {
    private final LeaderWithBucket leader = new LeaderWithBucket();
    private final SimulatedBroker broker = leader.broker;
    private Uuid topicId;

    @BeforeEach
    void createTheTopicAfterTwoUploads() {
        var sender = new BatchSender(SimulatedBroker.NODE_ID, broker.service.partitions(), Optional.empty());
        Exporter.attach(leader.tiering, broker.service.views(), sender, broker::nowMs);
        leader.produce(3);
        topicId = broker.createTopic(KafkaSegmentTopic.NAME, 1);
        leader.pass();
    }

    private long records() {
        return broker.partition(KafkaSegmentTopic.NAME, 0).log().logEndOffset();
    }

    @Test
    void eachChangeIsWrittenOnce() {
        assertThat(records()).isEqualTo(4);

        leader.electAgain();
        leader.produce(1);
        leader.log().advanceLogStartOffset(1);
        leader.pass();

        assertThat(records()).isEqualTo(8);
    }

    @Test
    void aTopicThatIsMadeAgainIsFilledAgain() {
        broker.deleteTopic(topicId);
        broker.createTopic(KafkaSegmentTopic.NAME, 1);
        leader.pass();

        assertThat(records()).isEqualTo(4);
    }

    @Test
    void aSegmentThatKafkaCannotLearnOfStaysOnTheDisk() {
        broker.elect(topicId, 0, -1);
        leader.produce(1);

        assertThat(leader.tieredOffset()).isLessThan(3);
        assertThat(leader.figures().trouble().orElseThrow()).contains(KafkaSegmentTopic.NAME);
    }
}
