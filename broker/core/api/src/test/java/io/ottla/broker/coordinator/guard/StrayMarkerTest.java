package io.ottla.broker.coordinator.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.TransactionBroker;
import io.ottla.broker.coordinator.runtime.DiaryTopic;
import io.ottla.broker.coordinator.transaction.MarkerWriter.Marker;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that markers in {@code __transaction_state} do no harm. They have no meaning there, but a WriteTxnMarkers
 * request can name any topic.
 */
class StrayMarkerTest {
    private static final String TOPIC = "__transaction_state";

    private final TransactionBroker transactions = new TransactionBroker();
    private final SimulatedBroker broker = transactions.broker;
    private final List<TopicPartition> all =
            List.of(new TopicPartition(TOPIC, 0), new TopicPartition(TOPIC, 1), new TopicPartition(TOPIC, 2));

    @Test
    void aLogWithAMarkerIsLoaded() {
        transactions.init(4);
        Map<TopicPartition, ErrorCode> written = new LinkedHashMap<>();
        new Markers(broker.service.partitions(), DiaryTopic.coordinators(broker), new LostMarkers())
                .write(new Marker(9, (short) 0, false, 1, (short) 1), all, written::put);
        broker.settle();
        assertThat(written).hasSize(3).containsValue(ErrorCode.NONE);

        Uuid topicId =
                broker.service.views().current().image().topics().topic(TOPIC).id();
        // The coordinators load their logs when this broker leads again.
        all.forEach(partition -> broker.elect(topicId, partition.partition(), 2));
        all.forEach(partition -> broker.elect(topicId, partition.partition(), SimulatedBroker.NODE_ID));

        assertThat(transactions.init(4).producerEpoch()).isEqualTo((short) 1);
    }
}
