package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.transfer.GroupReader;
import io.ottla.broker.mirror.transfer.TargetWriter;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.Names;
import io.ottla.controller.configdef.Fork;
import java.io.IOException;
import java.util.ArrayList;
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

    /** Returns the topics that must wait for a group. */
    Set<String> run() throws IOException {
        Set<String> waiting = new TreeSet<>();
        new GroupReader(
                        round.own,
                        any -> true,
                        List.of(),
                        reply -> waiting.addAll(rewind(reply.orThrow(Reply::reason))))
                .readAll();
        return waiting;
    }

    private List<String> rewind(GroupReader.Group found) throws IOException {
        Groups.Listed group = found.listed();
        List<GroupOffsets.Offset> due = new ArrayList<>();
        for (GroupOffsets.Row row : found.rows()) {
            row.outcome().orThrow(Reply::reason);
            rewound(row.offset()).ifPresent(due::add);
        }
        if (!due.isEmpty()
                && round.writer().storeOffsets(group.id(), group.isShare(), due, TargetWriter.OffsetRule.ALWAYS)
                        instanceof TargetWriter.HasMembers) {
            List<String> topics = due.stream()
                    .map(offset -> offset.partition().topic())
                    .distinct()
                    .toList();
            round.problem("cannot reverse " + Names.shown(topics) + ": the group " + group.id()
                    + " has members here, which may have read records that the source lacks. Stop them");
            return topics;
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
