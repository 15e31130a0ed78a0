package io.ottla.broker.peer.client;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.DescribeLogDirsRequest;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a broker carries as a leader. A DescribeLogDirs request asks for it with an empty tagged field, which Kafka and
 * releases before 1.4.0 ignore. The response has an int64 in a field with the same tag:
 *
 * <pre>
 *   in each log directory              the broker's surplus
 *   in each partition that had traffic its bytes
 * </pre>
 *
 * @param surplus the leaders that the broker has above the mean count, or below it, for the sake of even traffic
 * @param bytes what each replica has taken from producers and sent to consumers as a leader, since it was opened
 */
public record LeaderLoad(int surplus, Map<TopicPartition, Long> bytes) {
    static final List<RawTaggedField> WANTED = List.of(new RawTaggedField(PrivateTags.LEADER_LOAD, new byte[0]));

    public static boolean isWanted(DescribeLogDirsRequest request) {
        return request.unknownTaggedFields().stream().anyMatch(field -> field.tag() == PrivateTags.LEADER_LOAD);
    }

    /** The tagged fields of a log directory with this surplus, or of a partition with these bytes. */
    public static List<RawTaggedField> fields(long value) {
        return List.of(new RawTaggedField(
                PrivateTags.LEADER_LOAD,
                ByteBuffer.allocate(Long.BYTES).putLong(value).array()));
    }

    /** Returns empty if the broker does not tell its load. */
    public static Optional<LeaderLoad> in(List<DescribeLogDirsResult> directories) {
        Map<TopicPartition, Long> bytes = new HashMap<>();
        for (DescribeLogDirsResult directory : directories) {
            for (var topic : directory.topics()) {
                for (var log : topic.partitions()) {
                    valueIn(log.unknownTaggedFields())
                            .ifPresent(sum -> bytes.put(new TopicPartition(topic.name(), log.partitionIndex()), sum));
                }
            }
        }
        return directories.stream()
                .findFirst()
                .flatMap(LeaderLoad::surplusIn)
                .map(surplus -> new LeaderLoad(surplus, bytes));
    }

    public static Optional<Integer> surplusIn(DescribeLogDirsResult directory) {
        return valueIn(directory.unknownTaggedFields()).map(Long::intValue);
    }

    private static Optional<Long> valueIn(List<RawTaggedField> fields) {
        for (RawTaggedField field : fields) {
            if (field.tag() == PrivateTags.LEADER_LOAD && field.data().length >= Long.BYTES) {
                return Optional.of(ByteBuffer.wrap(field.data()).getLong());
            }
        }
        return Optional.empty();
    }
}
