package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.offset.CommittedOffset;
import io.ottla.broker.coordinator.group.offset.OffsetBook;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.security.audit.AuditLine;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.record.group.OffsetCommitKey;
import io.ottla.wire.record.group.OffsetCommitValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The audit log's lines about the offsets that a decision changes, one for each topic. They wait for its commit. */
record OffsetAudit(List<AuditLine> lines) implements Effect {
    /** The changed offsets in one topic. After a deletion, {@code to} is empty. */
    private record Moves(Map<Integer, Long> from, Map<Integer, Long> to) {}

    /** @param offsets those before the decision */
    static CoordinatorDecision<GroupEvent, ApiMessage> addTo(
            CoordinatorDecision<GroupEvent, ApiMessage> decision, GroupCommand.Audited command, OffsetBook offsets) {
        Map<String, Moves> byTopic = new TreeMap<>();
        for (GroupEvent event : decision.events()) {
            if (event instanceof GroupEvent.Stored written && written.stored().key() instanceof OffsetCommitKey key) {
                var from = Optional.ofNullable(offsets.get(key.group(), key.topic(), key.partition()))
                        .map(CommittedOffset::offset);
                var to = Optional.ofNullable(GroupMachine.offset(written.stored()))
                        .map(OffsetCommitValue::offset);
                boolean isProgress = from.isPresent() && to.isPresent() && to.get() > from.get();
                if (!from.equals(to) && !(isProgress && command.skipsProgress())) {
                    Moves moves =
                            byTopic.computeIfAbsent(key.topic(), any -> new Moves(new TreeMap<>(), new TreeMap<>()));
                    from.ifPresent(offset -> moves.from().put(key.partition(), offset));
                    to.ifPresent(offset -> moves.to().put(key.partition(), offset));
                }
            }
        }
        if (byTopic.isEmpty()) {
            return decision;
        }
        List<AuditLine> lines = new ArrayList<>();
        byTopic.forEach((topic, moves) -> lines.add(
                moves.to().isEmpty()
                        ? command.lines().offsetsDeleted(topic, moves.from())
                        : command.lines().offsetsSet(topic, moves.from(), moves.to())));
        List<Effect> effects = new ArrayList<>(decision.effects());
        effects.add(new OffsetAudit(lines));
        return decision.withEffects(effects);
    }
}
