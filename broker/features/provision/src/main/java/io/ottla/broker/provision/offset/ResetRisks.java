package io.ottla.broker.provision.offset;

import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The effects of a reset that need its user's consent. The command asks for {@code --force}, and the console warns.
 *
 * @param isToFutureTime true if a time in the future takes the group to the end of a log
 * @param lackingOffset the partitions whose log does not have the offset that the user has named
 * @param rewoundRepartitions the partitions of a Kafka Streams application's repartition topics that go back although
 *     the user has named no topic. The application writes its rewound input to these topics again.
 */
public record ResetRisks(
        boolean isToFutureTime, List<TopicPartition> lackingOffset, List<TopicPartition> rewoundRepartitions) {

    public static ResetRisks of(Reset reset, Reset.Scope scope, ResetTarget target, long nowMs) {
        List<TopicPartition> outside = List.copyOf(reset.outside());
        return new ResetRisks(
                target.kind() == ResetTarget.Kind.TIME && target.value() > nowMs && !outside.isEmpty(),
                target.kind() == ResetTarget.Kind.OFFSET ? outside : List.of(),
                scope.topics().isEmpty() ? rewoundRepartitionsOf(reset) : List.of());
    }

    private static List<TopicPartition> rewoundRepartitionsOf(Reset reset) {
        Pattern own = Pattern.compile(Pattern.quote(reset.group().group().groupId())
                + "-.*-(repartition|subscription-(registration|response)-topic)");
        return reset.steps().stream()
                .filter(step -> step.to() < step.from())
                .map(OffsetStep::partition)
                .filter(partition -> own.matcher(partition.topic()).matches())
                .toList();
    }
}
