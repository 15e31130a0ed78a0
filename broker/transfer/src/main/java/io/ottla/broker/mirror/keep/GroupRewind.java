package io.ottla.broker.mirror.keep;

import io.ottla.broker.observe.status.Names;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.configdef.Fork;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sets this cluster's groups back to the forks. The later offsets will count other records, which a group would skip.
 *
 * @param forks by topic
 */
record GroupRewind(Round round, Map<String, List<Fork>> forks) {
    private static final String OFFSETS_TOPIC = "__consumer_offsets";

    /** Returns the topics that must wait for a group. */
    Set<String> run() throws IOException {
        Set<String> waiting = new TreeSet<>();
        if (round.topic(OFFSETS_TOPIC) == null) {
            return waiting;
        }
        // A list lacks the groups of a coordinator that moves. So all must be in the same epochs before and after.
        TopicLogs states = TopicLogs.here(round, OFFSETS_TOPIC);
        states.ends();
        for (int coordinator :
                states.leaders().stream().map(TopicLogs.Leader::id).distinct().toList()) {
            for (Groups.Listed group : Groups.list(round.own, coordinator).orThrow(Reply::reason)) {
                waiting.addAll(rewind(new GroupOffsets(round.own, coordinator, group.id(), group.isShare())));
            }
        }
        states.ends();
        return waiting;
    }

    private List<String> rewind(GroupOffsets group) throws IOException {
        List<GroupOffsets.Offset> due = group.read(false).orThrow(Reply::reason).stream()
                .flatMap(offset -> rewound(offset).stream())
                .toList();
        if (due.isEmpty()) {
            return List.of();
        }
        GroupOffsets.Stored stored = group.store(due);
        if (stored.hasMembers()) {
            List<String> topics = due.stream()
                    .map(offset -> offset.partition().topic())
                    .distinct()
                    .toList();
            round.problem("cannot reverse " + Names.shown(topics) + ": the group " + group.groupId()
                    + " has members here, which may have read records that the source lacks. Stop them");
            return topics;
        }
        stored.whole().orThrow(Reply::reason);
        for (Reply<Void> outcome : stored.partitions()) {
            outcome.orThrow(Reply::reason);
        }
        return List.of();
    }

    /**
     * Where records are cut, even an offset before the fork is stored again. That shows members, which may have read
     * further. It also overrides an offset in an open transaction, and lets a share group forget its later records.
     */
    private Optional<GroupOffsets.Offset> rewound(GroupOffsets.Offset offset) {
        return offset.named(round.view::nameOf)
                .filter(name -> offset.next() >= 0
                        && name.partition()
                                < forks.getOrDefault(name.topic(), List.of()).size())
                .flatMap(name -> {
                    Fork fork = forks.get(name.topic()).get(name.partition());
                    long next = Math.min(offset.next(), fork.offset());
                    return next < offset.next() || fork.ownOffsets() > 0
                            ? Optional.of(new GroupOffsets.Offset(name, offset.topicId(), next, offset.metadata()))
                            : Optional.empty();
                });
    }
}
