package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResponseReadersTest {
    private static final int VERSION = MetadataResponse.HIGHEST_VERSION;

    private static ByteBuffer metadata(int partitions) {
        List<Integer> ids = List.of(1, 2, 3);
        var partition = new MetadataResponsePartition().replicaNodes(ids).isrNodes(ids);
        var topic = new MetadataResponseTopic().name("t").partitions(Collections.nCopies(partitions, partition));
        return Encoder.encode(new MetadataResponse().topics(List.of(topic)), VERSION);
    }

    private static long costOf(int partitions) {
        WireReader reader = ResponseReaders.of(metadata(partitions));
        MetadataResponse.read(reader, VERSION);
        return reader.cost();
    }

    @Test
    void theSmallestLimitHasRoomForHalfAMillionPartitions() {
        long partitionCost = costOf(2) - costOf(1);

        assertThat(partitionCost).isEqualTo(14);
        assertThat(ResponseReaders.of(metadata(0)).costLeft()).isGreaterThan(500_000 * partitionCost);
    }

    @Test
    void aResponseBeyondTheLimitIsRefused() {
        WireReader reader = ResponseReaders.of(metadata(2));
        reader.addCost(reader.costLeft() - costOf(1));

        assertThatThrownBy(() -> MetadataResponse.read(reader, VERSION)).isInstanceOf(MalformedMessage.class);
    }
}
