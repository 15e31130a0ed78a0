package io.ottla.broker.data.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/** The facts about one record that a group has given up. */
record Letter(String groupId, TopicPartition source, long offset, int deliveryCount, DeadLetters.Cause cause) {
    private static final String PREFIX = "__dlq.errors.";

    /** The record's headers, and then the letter's. These replace those of an earlier letter, which would contradict them. */
    List<RecordHeader> headersAfter(List<RecordHeader> ofRecord) {
        return Stream.concat(ofRecord.stream().filter(header -> !header.key().startsWith(PREFIX)), headers().stream())
                .toList();
    }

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
        return new RecordHeader(PREFIX + name, ByteBuffer.wrap(value.toString().getBytes(UTF_8)));
    }
}
