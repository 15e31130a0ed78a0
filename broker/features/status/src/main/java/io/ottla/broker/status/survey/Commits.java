package io.ottla.broker.status.survey;

import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A group as its coordinator tells it.
 *
 * @param members empty for a group without members, and if they are unknown
 */
public record Commits(Groups.Listed group, List<GroupOffsets.Row> rows, Optional<GroupMembers.Group> members) {
    /** The topics in which the group has offsets, and those that its members want. Offsets may have only a topic's id. */
    Set<String> topics(Map<Uuid, String> names) {
        Stream<TopicPartition> wanted = members.stream().flatMap(known -> known.wantedPartitions(_ -> 1));
        return Stream.concat(rows.stream().flatMap(row -> row.offset().named(names::get).stream()), wanted)
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
    }
}
