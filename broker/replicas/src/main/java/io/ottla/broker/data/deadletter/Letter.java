package io.ottla.broker.data.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;

/** The facts about one record that a group has given up. */
record Letter(String groupId, TopicPartition source, long offset, int deliveryCount, DeadLetters.Cause cause) {
    /** The headers, with Kafka's names and texts. */
    List<RecordHeader> headers() {
        String message = switch (cause) {
            case REJECTED -> "Offset rejected by client.";
            case DELIVERY_COUNT_EXCEEDED -> "Offset delivery count exceeded the threshold.";
        };
        return List.of(
                header("topic", source.topic()),
                header("partition", source.partition()),
                header("offset", offset),
                header("group", groupId),
                header("delivery.count", deliveryCount),
                header("message", message));
    }

    private static RecordHeader header(String name, Object value) {
        return new RecordHeader(
                "__dlq.errors." + name, ByteBuffer.wrap(value.toString().getBytes(UTF_8)));
    }
}
