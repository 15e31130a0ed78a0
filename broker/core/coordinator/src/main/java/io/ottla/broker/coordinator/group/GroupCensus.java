package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.offset.OffsetBook;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.metrics.MetricName;
import io.ottla.wire.record.group.GroupRecordType;
import io.ottla.wire.record.group.OffsetCommitKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Counts groups and offsets for metrics. Expired offsets count as deleted; Kafka counts them separately. */
final class GroupCensus {
    private static final MetricName OFFSETS = MetricName.of("offsets");
    private static final MetricName OFFSET_COMMITS = MetricName.of("offset_commits_total");
    private static final MetricName OFFSET_DELETIONS = MetricName.of("offset_deletions_total");
    private static final MetricName CONSUMER_GROUP_REBALANCES = MetricName.of("consumer_group_rebalances_total");
    private static final MetricName SHARE_GROUP_REBALANCES = MetricName.of("share_group_rebalances_total");
    private static final MetricName STREAMS_GROUP_REBALANCES = MetricName.of("streams_group_rebalances_total");

    private GroupCensus() {}

    /** Counts the offsets, and the groups of each protocol and state. */
    static Map<MetricName, Long> of(AllGroups groups, OffsetBook offsets) {
        Map<MetricName, Long> counts = new HashMap<>();
        for (String groupId : groups.groupIds()) {
            groups.facts(groupId).ifPresent(facts -> {
                Map<String, String> labels = Map.of("protocol", facts.type().protocolName(), "state", facts.state());
                counts.merge(new MetricName("groups", labels), 1L, Long::sum);
            });
        }
        counts.put(OFFSETS, offsets.count());
        return counts;
    }

    /**
     * The counter that an event increments; empty if there is none. A new epoch of a group counts as a rebalance.
     */
    static Optional<MetricName> counted(GroupEvent event) {
        if (!(event instanceof GroupEvent.Stored stored)) {
            return Optional.empty();
        }
        boolean removed = stored.stored().value().isEmpty();
        if (stored.stored().key() instanceof OffsetCommitKey) {
            return Optional.of(removed ? OFFSET_DELETIONS : OFFSET_COMMITS);
        }
        if (removed) {
            return Optional.empty();
        }
        return switch (GroupRecordType.find(stored.stored().key().apiKey())) {
            case CONSUMER_GROUP_METADATA -> Optional.of(CONSUMER_GROUP_REBALANCES);
            case SHARE_GROUP_METADATA -> Optional.of(SHARE_GROUP_REBALANCES);
            case STREAMS_GROUP_METADATA -> Optional.of(STREAMS_GROUP_REBALANCES);
            default -> Optional.empty();
        };
    }
}
