package io.ottla.broker.coordinator.group.classic.state;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.wire.record.group.GroupMetadataKey;
import io.ottla.wire.record.group.GroupMetadataValue;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The classic groups of one coordinator. Owned by its {@code GroupMachine}; only {@link #apply} changes them. */
public final class ClassicGroups {
    private static final Logger LOG = LoggerFactory.getLogger(ClassicGroups.class);

    private final NavigableMap<String, ClassicGroup> groups = new TreeMap<>();
    private long heapBytes;

    public Optional<ClassicGroup> find(String groupId) {
        return Optional.ofNullable(groups.get(groupId));
    }

    /** All groups, in the order in which they were added here. */
    public Collection<ClassicGroup> all() {
        return Collections.unmodifiableCollection(groups.values());
    }

    public SortedSet<String> ids() {
        return Collections.unmodifiableSortedSet(groups.navigableKeySet());
    }

    /** The heap that all groups take. */
    public long heapBytes() {
        return heapBytes;
    }

    public long bytesOf(String groupId) {
        return bytesOf(find(groupId));
    }

    private static long bytesOf(Optional<ClassicGroup> group) {
        return group.isPresent() ? group.get().heapBytes() : 0;
    }

    /** The change of {@link #heapBytes} that these events would cause. */
    public long growthBy(List<GroupEvent> events) {
        Map<String, Optional<ClassicGroup>> changed = new LinkedHashMap<>();
        for (GroupEvent event : events) {
            groupIdOf(event).ifPresent(id -> changed.put(id, after(changed.getOrDefault(id, find(id)), event)));
        }
        return changed.entrySet().stream()
                .mapToLong(group -> bytesOf(group.getValue()) - bytesOf(group.getKey()))
                .sum();
    }

    /** Applies an event if it concerns a classic group, and ignores it otherwise. */
    public void apply(GroupEvent event) {
        groupIdOf(event).ifPresent(id -> {
            log(event);
            Optional<ClassicGroup> next = after(find(id), event);
            heapBytes += bytesOf(next) - bytesOf(id);
            next.ifPresentOrElse(group -> groups.put(id, group), () -> groups.remove(id));
        });
    }

    /** The classic group that an event is about, if any. */
    public static Optional<String> groupIdOf(GroupEvent event) {
        if (event instanceof GroupEvent.Stored stored && stored.stored().key() instanceof GroupMetadataKey key) {
            return Optional.of(key.group());
        }
        return event instanceof ClassicEvent happened ? Optional.of(happened.groupId()) : Optional.empty();
    }

    private static Optional<ClassicGroup> after(Optional<ClassicGroup> before, GroupEvent event) {
        if (event instanceof ClassicEvent happened) {
            return before.map(group -> group.after(happened));
        }
        CoordinatorRecord record = ((GroupEvent.Stored) event).stored();
        return record.value()
                .map(value -> ClassicGroupRecords.after(
                        before, (GroupMetadataKey) record.key(), (GroupMetadataValue) value.message()));
    }

    private static void log(GroupEvent event) {
        if (event instanceof ClassicEvent.MemberRemoved gone) {
            LOG.debug("Group {} has lost member {}: {}", gone.groupId(), gone.memberId(), gone.reason());
        } else if (event instanceof ClassicEvent.RebalanceBegan began) {
            LOG.debug("Group {} rebalances: {}", began.groupId(), began.reason());
        }
    }
}
