package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.offset.OffsetRemoval;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupFacts;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.text.LogText;
import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.Spare;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the offsets that Kafka would let expire, for as long as the node has memory to spare. They are those of groups
 * that have been idle for the retention time, and those of topics that a group has not read for that long. Younger
 * offsets never go, so a client that floods the node with groups cannot push out a group that merely pauses.
 *
 * <p>A pass over all groups finds the idle offsets, and reports them to the budget as {@link Spare}. While there are
 * any, a timer asks the budget if the oldest must go. Nothing of this is logged, so a new coordinator begins with a pass.
 * Owned by a {@link GroupMachine}.
 */
final class IdleOffsets {
    private static final long CHECK_INTERVAL_MS = 1_000;

    /** The pause while older offsets of other coordinators go first. */
    private static final long SHORTAGE_INTERVAL_MS = 50;

    private final AllGroups groups;
    private final GroupWeights weights;
    private final OffsetRemoval removal;
    private final long retentionMs;
    private final Map<String, Idle> byGroup = new HashMap<>();
    private final NavigableSet<Idle> byAge =
            new TreeSet<>(Comparator.comparingLong(Idle::lastUseMs).thenComparing(Idle::groupId));

    private Spare spare = Spare.NONE;

    /**
     * The idle offsets of a group, as the last pass has found them.
     *
     * @param bytes 0 if there are none
     * @param isWholeGroup true if the group has no members and no other offsets
     */
    record Idle(String groupId, long bytes, long lastUseMs, boolean isWholeGroup) implements GroupEvent.Volatile {}

    /** Tells the operator of a removal, once it is committed. */
    record Evicted(int groupCount, Idle newest) implements Effect {
        private static final Logger LOG = LoggerFactory.getLogger(IdleOffsets.class);

        void log() {
            LOG.info(
                    "Removed the idle offsets of {} groups to free memory, such as those of {}, last used at {}",
                    groupCount,
                    LogText.quoted(newest.groupId()),
                    Instant.ofEpochMilli(newest.lastUseMs()));
        }
    }

    IdleOffsets(AllGroups groups, GroupWeights weights, long retentionMs) {
        this.groups = groups;
        this.weights = weights;
        this.retentionMs = retentionMs;
        this.removal = new OffsetRemoval(groups.offsets(), retentionMs);
    }

    Spare spare() {
        return spare;
    }

    /** True if Kafka would have deleted the group by now. */
    boolean isAbandoned(String groupId, GroupFacts facts) {
        return facts.empty()
                && byGroup.containsKey(groupId)
                && byGroup.get(groupId).isWholeGroup();
    }

    /** Adds an event if a group's idle offsets have changed since the last pass. */
    void look(String groupId, long expiryMs, Draft draft) {
        GroupFacts facts = groups.facts(groupId).orElseThrow();
        OffsetRemoval.Expired expired = removal.expired(groupId, facts, TopicsView.NOTHING, draft.nowMs(), expiryMs);
        boolean isWhole = expired.endsGroup(facts);
        Idle idle = expired.events().isEmpty()
                ? none(groupId)
                : new Idle(
                        groupId, isWhole ? weights.bytesOf(groupId) : expired.bytesMin(), expired.lastUseMs(), isWhole);
        if (!idle.equals(byGroup.getOrDefault(groupId, none(groupId)))) {
            draft.happens(idle);
            draft.set(new GroupTimer.Eviction(), draft.nowMs() + CHECK_INTERVAL_MS);
        }
    }

    private static Idle none(String groupId) {
        return new Idle(groupId, 0, 0, false);
    }

    /** Removes the oldest idle offsets, if the budget is short. Each group is judged anew, since it may have returned. */
    void evict(Account account, long expiryMs, Draft draft) {
        long excessBytes = account.excessSpareBytes();
        long cutoffMs = excessBytes > 0 ? account.spareCutoffMs(expiryMs - retentionMs) : Long.MIN_VALUE;
        long pauseMs = excessBytes > 0 ? SHORTAGE_INTERVAL_MS : CHECK_INTERVAL_MS;
        List<Idle> evicted = new ArrayList<>();
        for (Idle idle : byAge) {
            if (excessBytes <= 0 || idle.lastUseMs() > cutoffMs) {
                break;
            }
            if (draft.events().size() >= OffsetRemoval.ENOUGH_AT_ONCE) {
                pauseMs = 0;
                break;
            }
            draft.happens(none(idle.groupId()));
            if (remove(idle.groupId(), expiryMs, draft)) {
                evicted.add(idle);
                excessBytes -= idle.bytes();
            }
        }
        if (!evicted.isEmpty()) {
            draft.ask(new Evicted(evicted.size(), evicted.getLast()));
        }
        if (!byAge.isEmpty()) {
            draft.set(new GroupTimer.Eviction(), draft.nowMs() + pauseMs);
        }
    }

    private boolean remove(String groupId, long expiryMs, Draft draft) {
        return groups.facts(groupId)
                .map(facts -> groups.expire(
                        groupId, removal.expired(groupId, facts, TopicsView.NOTHING, draft.nowMs(), expiryMs), draft))
                .orElse(false);
    }

    void apply(Idle idle) {
        Idle before = idle.bytes() == 0 ? byGroup.remove(idle.groupId()) : byGroup.put(idle.groupId(), idle);
        long bytes = spare.bytes() + idle.bytes();
        if (before != null) {
            byAge.remove(before);
            bytes -= before.bytes();
        }
        if (idle.bytes() > 0) {
            byAge.add(idle);
        }
        spare = byAge.isEmpty() ? Spare.NONE : new Spare(bytes, byAge.first().lastUseMs());
    }

    /** Forgets what a commit or a deletion has outdated. The commits of a running group leave its idle topics idle. */
    void offsetChanged(String groupId, boolean isRemoval) {
        Idle idle = byGroup.get(groupId);
        if (idle != null && (isRemoval || idle.isWholeGroup())) {
            apply(none(groupId));
        }
    }
}
