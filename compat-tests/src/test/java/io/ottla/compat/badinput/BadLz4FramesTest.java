package io.ottla.compat.badinput;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OnBothTargets;
import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An unusual LZ4 frame gets Kafka's verdict, and Java's consumer gets past it to the next batch. */
@Guarantee("checked-batches")
class BadLz4FramesTest extends OnBothTargets {
    private final TopicPartition partition = new TopicPartition(uniqueTopic("lz4-form"), 0);

    @ParameterizedTest
    @EnumSource
    void aFrameGetsKafkasVerdict(Lz4Form form) throws IOException {
        Clients.createTopic(target, partition.topic(), 1, Map.of("retention.ms", "-1"));

        assertThat(send(form.batch())).isEqualTo(form.error());
        assertThat(send(Lz4Form.RECORDS.good())).isEqualTo(Errors.NONE);

        int count = Lz4Form.RECORDS.count();
        List<String> acknowledged = IntStream.range(0, form.error() == Errors.NONE ? 2 * count : count)
                .mapToObj(offset -> PackedRecords.value(offset % count))
                .toList();
        try (Consumer<String, String> consumer = Clients.consumer(target, Map.of())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            assertThat(Clients.poll(consumer, acknowledged.size()))
                    .map(ConsumerRecord::value)
                    .isEqualTo(acknowledged);
        }
    }

    private Errors send(ByteBuffer batch) throws IOException {
        try (RawConnection connection = new RawConnection(target)) {
            connection.sendFrame(Requests.produce(partition.topic(), -1, batch));
            return Errors.forCode(
                    Requests.produced(connection.receiveFrame().orElseThrow()).errorCode());
        }
    }
}
