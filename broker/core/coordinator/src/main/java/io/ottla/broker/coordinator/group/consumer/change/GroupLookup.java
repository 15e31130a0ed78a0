package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.classic.GroupConversion;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.Refusal;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the consumer group of a heartbeat. If the group does not exist, a joining member creates it. An empty classic
 * group with this name is replaced. A classic group with members is converted. If the conversion is impossible, the
 * heartbeat is refused. This class changes no group itself, but adds the changes to the {@link Draft}. Called on the
 * coordinator's shard.
 */
public final class GroupLookup {
    private final ConsumerGroups groups;
    private final ClassicGroups classicGroups;
    private final GroupConversion conversion;
    private final Upgrade upgrade;
    private final Function<String, Optional<GroupType>> types;

    public GroupLookup(
            ConsumerGroups groups,
            ClassicGroups classicGroups,
            GroupConversion conversion,
            Function<String, Optional<GroupType>> types) {
        this.groups = groups;
        this.classicGroups = classicGroups;
        this.conversion = conversion;
        this.upgrade = new Upgrade(groups);
        this.types = types;
    }

    public sealed interface Result {}

    /** @param group the group as it will be when the events in the draft have been applied */
    public record Found(ConsumerGroup group) implements Result {}

    public record NotFound(Refusal refusal) implements Result {}

    public Result find(String groupId, boolean joins, Draft draft) {
        ConsumerGroup known = groups.find(groupId).orElse(null);
        if (known != null) {
            return new Found(known);
        }
        if (!joins || types.apply(groupId).orElse(GroupType.CLASSIC) != GroupType.CLASSIC) {
            return new NotFound(absence(groupId));
        }
        ClassicGroup classic = classicGroups.find(groupId).orElse(null);
        if (classic == null) {
            return new Found(new ConsumerGroup(groupId));
        }
        if (classic.roster().isEmpty()) {
            draft.takeOver(conversion.leaveClassic(classic, draft.nowMs()));
            return new Found(new ConsumerGroup(groupId));
        }
        return switch (upgrade.of(classic)) {
            case Upgrade.Refused refused -> new NotFound(refused.refusal());
            case Upgrade.Upgraded upgraded -> {
                draft.takeOver(conversion.leaveClassic(classic, draft.nowMs()));
                draft.happens(upgraded.events());
                for (ConsumerMember member : upgraded.group().members()) {
                    int sessionMs = member.metadata().classic().orElseThrow().sessionTimeoutMs();
                    draft.set(new ConsumerGroupTimer.Session(groupId, member.memberId()), draft.nowMs() + sessionMs);
                }
                yield new Found(upgraded.group());
            }
        };
    }

    /** The refusal for an id that names no consumer group. */
    public Refusal absence(String groupId) {
        return types.apply(groupId).isPresent()
                ? Refusal.otherType(groupId, GroupType.CONSUMER)
                : Refusal.noGroup(groupId);
    }
}
