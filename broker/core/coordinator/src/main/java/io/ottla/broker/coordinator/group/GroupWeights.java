package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.classic.state.ClassicEvent;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.offset.OffsetBook;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.Weight;
import io.ottla.storage.budget.Account;
import io.ottla.wire.record.group.GroupMetadataKey;
import io.ottla.wire.record.group.OffsetCommitKey;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts the heap that the groups of one coordinator take, and tells if a decision's events fit into the budget. The
 * events of a decision that takes more heap are all about one group. Owned by a {@link GroupMachine}.
 */
final class GroupWeights {
    private final ClassicGroups classic;
    private final OffsetBook offsets;
    /** The groups of the other types, whose events set the {@link Weight} of single items. */
    private final Map<GroupType, Map<String, Items>> byType = new EnumMap<>(GroupType.class);

    private long itemBytes;

    private static final class Items {
        private final Map<Weight.Item, Long> weights = new TreeMap<>();
        private long bytes;

        private long weightOf(Weight.Item item) {
            return weights.getOrDefault(item, 0L);
        }
    }

    GroupWeights(ClassicGroups classic, OffsetBook offsets) {
        this.classic = classic;
        this.offsets = offsets;
    }

    long heapBytes() {
        return itemBytes + classic.heapBytes() + offsets.heapBytes();
    }

    void apply(GroupEvent event) {
        for (Weight weight : weightsOf(event)) {
            Map<String, Items> groups = byType.computeIfAbsent(weight.type(), type -> new HashMap<>());
            if (event instanceof GroupEvent.Volatile && !groups.containsKey(weight.groupId())) {
                // The result of an effect may come after the group's end.
                continue;
            }
            Items items = groups.computeIfAbsent(weight.groupId(), id -> new Items());
            long growth = weight.removesGroup() ? -items.bytes : weight.bytes() - items.weightOf(weight.item());
            items.weights.compute(weight.item(), (item, before) -> weight.bytes() == 0 ? null : weight.bytes());
            items.bytes += growth;
            itemBytes += growth;
            if (items.bytes == 0) {
                groups.remove(weight.groupId());
            }
        }
    }

    private static List<Weight> weightsOf(GroupEvent event) {
        if (event instanceof GroupEvent.Stored written) {
            return new RecordWeights(written.stored()).all();
        }
        return event instanceof GroupEvent.Volatile kept
                ? kept.weight().stream().toList()
                : List.of();
    }

    /** @param arePending whether the events belong to a transaction, and so replace no offset yet */
    boolean admit(List<GroupEvent> events, boolean arePending, Account account) {
        Trial trial = new Trial(arePending);
        events.forEach(trial::add);
        long growth = trial.growth + (trial.hasClassic ? classic.growthBy(events) : 0);
        return growth <= 0 || account.admits(bytesOf(trial.groupId), growth);
    }

    /** The groups whose heap these events may change. */
    static Set<String> groupIdsOf(List<GroupEvent> events) {
        Set<String> ids = new LinkedHashSet<>();
        for (GroupEvent event : events) {
            if (event instanceof GroupEvent.Stored written && written.stored().key() instanceof OffsetCommitKey key) {
                ids.add(key.group());
            } else {
                ClassicGroups.groupIdOf(event)
                        .ifPresentOrElse(ids::add, () -> weightsOf(event).forEach(each -> ids.add(each.groupId())));
            }
        }
        return ids;
    }

    long bytesOf(String groupId) {
        long bytes = classic.bytesOf(groupId) + offsets.bytesOf(groupId);
        for (Map<String, Items> groups : byType.values()) {
            bytes += groups.containsKey(groupId) ? groups.get(groupId).bytes : 0;
        }
        return bytes;
    }

    /** Adds up what events would change, and changes nothing. */
    private final class Trial {
        private final boolean arePending;
        /** The items that earlier events of the trial have set. One decision sets items of one type of group. */
        private final Map<Weight.Item, Long> set = new TreeMap<>();

        private String groupId;
        private long growth;
        private boolean hasClassic;

        private Trial(boolean arePending) {
            this.arePending = arePending;
        }

        private void add(GroupEvent event) {
            if (event instanceof GroupEvent.Stored written && written.stored().key() instanceof OffsetCommitKey key) {
                groupId = key.group();
                growth += offsets.growthBy(key, GroupMachine.offset(written.stored()), arePending);
            } else if (event instanceof GroupEvent.Stored written
                    && written.stored().key() instanceof GroupMetadataKey key) {
                addClassic(key.group());
            } else if (event instanceof ClassicEvent happened) {
                addClassic(happened.groupId());
            } else {
                weightsOf(event).forEach(this::add);
            }
        }

        private void addClassic(String id) {
            groupId = id;
            hasClassic = true;
        }

        private void add(Weight weight) {
            groupId = weight.groupId();
            Items items = byType.getOrDefault(weight.type(), Map.of()).get(groupId);
            Long earlier = set.put(weight.item(), weight.bytes());
            long before = earlier != null ? earlier : items == null ? 0 : items.weightOf(weight.item());
            growth += weight.bytes() - before;
        }
    }
}
