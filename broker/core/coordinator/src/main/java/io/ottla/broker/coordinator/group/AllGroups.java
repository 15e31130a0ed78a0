package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.offset.OffsetBook;
import io.ottla.broker.coordinator.group.offset.OffsetRemoval;
import io.ottla.broker.coordinator.group.part.CommitClaim;
import io.ottla.broker.coordinator.group.part.CommitPermission;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupFacts;
import io.ottla.broker.coordinator.group.part.GroupPart;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.OffsetExpiry;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds groups by their ids, in all parts. A client may commit offsets for a group that nobody has joined. Such a group
 * is shown as an empty classic group.
 *
 * <p>A release without share groups and streams groups skips their records, so consumers may have taken the id of such a
 * group. Their group then hides the older one until it is deleted.
 */
final class AllGroups {
    private static final List<GroupType> BY_PRECEDENCE =
            List.of(GroupType.CONSUMER, GroupType.CLASSIC, GroupType.STREAMS, GroupType.SHARE);

    private final List<GroupPart> parts = new ArrayList<>();
    private final Map<GroupType, GroupPart> byType = new EnumMap<>(GroupType.class);
    private final Map<GroupType, Supplier<GroupPart>> unused = new EnumMap<>(GroupType.class);
    private final OffsetBook offsets = new OffsetBook();

    void add(GroupType type, GroupPart part) {
        parts.add(part);
        byType.put(type, part);
    }

    /** Adds a part that costs nothing until the first request or record of its type. */
    void addOnFirstUse(GroupType type, Supplier<GroupPart> part) {
        unused.put(type, part);
    }

    /** The part for a type of group. Its first use creates it. */
    GroupPart use(GroupType type) {
        if (unused.containsKey(type)) {
            add(type, unused.remove(type).get());
        }
        return byType.get(type);
    }

    /** The parts that exist so far. */
    List<GroupPart> parts() {
        return parts;
    }

    OffsetBook offsets() {
        return offsets;
    }

    /** The part that has the group; empty if the group has only offsets or does not exist. */
    Optional<GroupPart> partOf(String groupId) {
        for (GroupType type : BY_PRECEDENCE) {
            GroupPart part = byType.get(type);
            if (part != null && part.has(groupId)) {
                // Committed offsets never belong to a share group.
                return type == GroupType.SHARE && offsets.has(groupId) ? Optional.empty() : Optional.of(part);
            }
        }
        return Optional.empty();
    }

    SortedSet<String> groupIds() {
        SortedSet<String> ids = new TreeSet<>(offsets.groupIds());
        parts.forEach(part -> ids.addAll(part.groupIds()));
        return ids;
    }

    /** The first {@code count} ids from {@code firstId} on. */
    List<String> groupIdsFrom(String firstId, int count) {
        SortedSet<String> found = new TreeSet<>();
        Stream.concat(offsets.groupIdViews(), parts.stream().map(GroupPart::groupIds))
                .forEach(all -> {
                    Iterator<String> ids = all.tailSet(firstId).iterator();
                    for (int i = 0; i < count && ids.hasNext(); i++) {
                        found.add(ids.next());
                    }
                });
        return found.stream().limit(count).toList();
    }

    /** The group's current facts; empty if it does not exist. */
    Optional<GroupFacts> facts(String groupId) {
        Optional<GroupPart> part = partOf(groupId);
        if (part.isPresent()) {
            return part.map(found -> found.facts(groupId));
        }
        return offsets.has(groupId) ? Optional.of(offsetsAlone()) : Optional.empty();
    }

    /** Deletes a group, but not its offsets. */
    GroupPart.Removal removal(String groupId) {
        return partOf(groupId).map(part -> part.removal(groupId)).orElse(new GroupPart.Removal(List.of(), List.of()));
    }

    /** Removes a group's expired offsets, and an empty group without other offsets. Returns true if offsets go. */
    boolean expire(String groupId, OffsetRemoval.Expired expired, Draft draft) {
        draft.happens(expired.events());
        if (expired.endsGroup(facts(groupId).orElseThrow())) {
            draft.takeOver(removal(groupId));
        }
        return !expired.events().isEmpty();
    }

    private static GroupFacts offsetsAlone() {
        return new GroupFacts(
                GroupType.CLASSIC,
                "",
                "Empty",
                true,
                ErrorCode.NONE,
                ErrorCode.NONE,
                topic -> false,
                new OffsetExpiry.SinceCommit());
    }

    /**
     * Tells if a client may commit offsets for a group. Clients that are not members may do so even if the group does
     * not exist.
     */
    CommitPermission permitCommit(CommitClaim claim, long nowMs) {
        Optional<GroupPart> part = partOf(claim.groupId());
        if (part.isPresent()) {
            return part.get().permitCommit(claim, nowMs);
        }
        if (claim.generationOrEpoch() < 0) {
            return CommitPermission.granted();
        }
        return new CommitPermission.Refused(errorOfAbsence(claim));
    }

    private ErrorCode errorOfAbsence(CommitClaim claim) {
        if (offsets.has(claim.groupId())) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        return claim.knowsGroupIdNotFound() ? ErrorCode.GROUP_ID_NOT_FOUND : ErrorCode.ILLEGAL_GENERATION;
    }
}
