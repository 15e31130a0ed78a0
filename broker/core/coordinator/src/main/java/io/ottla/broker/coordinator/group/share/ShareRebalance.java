package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupTiming;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.group.part.Surroundings;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.storage.Invariant;
import io.ottla.wire.io.Uuid;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Brings a group up to date during one heartbeat. As far as necessary, it raises the group's epoch, begins to initialize
 * new partitions, and computes new targets. Adds the changes to a {@link Draft}. Use an instance only once.
 */
final class ShareRebalance {
    private final ShareGroup group;
    private final ShareMember sender;
    private final GroupTiming timing;
    private final TopicsView topics;
    private final Draft draft;
    private final SortedMap<String, ShareMember> members;
    private final long topicsHash;

    /** The subscribed partitions that have a state. */
    private final PartitionSet ready;

    /** The subscribed partitions that lack a state. */
    private final PartitionSet missing;

    /**
     * The partitions that the sender should have.
     *
     * @param nextInMs the time after which the next target can be expected; {@link Long#MAX_VALUE} if none is due
     */
    record Target(int epoch, PartitionSet partitions, long nextInMs) {}

    /** @param sender the member with the changes of its heartbeat */
    ShareRebalance(ShareGroup group, ShareMember sender, GroupTiming timing, Surroundings surroundings, Draft draft) {
        this.group = group;
        this.sender = sender;
        this.timing = timing;
        this.topics = surroundings.topics();
        this.draft = draft;
        members = new TreeMap<>(group.members());
        members.put(sender.memberId(), sender);
        SortedSet<String> names = ShareMember.topicNamesOf(members.values());
        topicsHash = surroundings.hashOf(names);
        PartitionSet subscribed =
                PartitionSet.allOf(names.stream().map(topics::byName).flatMap(Optional::stream));
        missing = subscribed.minus(group.states().initialized());
        ready = subscribed.minus(missing);
    }

    Target advance(StateJobs jobs) {
        boolean initializes = group.job().isEmpty() && !missing.isEmpty();
        boolean isRetry =
                initializes && !missing.minus(group.states().initializing()).equals(missing);
        boolean hasUnassigned = hasUnassigned();
        int epoch = group.epoch();
        // A retry needs a new epoch. Otherwise, a late call of the failed job could erase the members' progress.
        if (wantsOthers() || isRetry || (hasUnassigned && group.targetEpoch() >= epoch)) {
            epoch++;
            draft.happens(ShareRecords.epoch(group.groupId(), epoch, topicsHash));
        }
        Optional<StateJob.Initialize> job =
                group.job().filter(StateJob.Initialize.class::isInstance).map(StateJob.Initialize.class::cast);
        if (initializes) {
            job = Optional.of(new StateJob.Initialize(firstStates(epoch), draft.nowMs(), isRetry));
            jobs.begin(group, job.get(), draft);
        } else if (group.needsCheck() && group.job().isEmpty()) {
            PartitionSet stored =
                    group.states().initialized().ofTopics(id -> topics.byId(id).isPresent());
            jobs.begin(group, new StateJob.Check(new StateJob.Restoration(group.groupId(), stored)), draft);
        }
        long nextInMs = job.map(this::expectedInMs).orElse(Long.MAX_VALUE);
        if (group.targetEpoch() < epoch) {
            // The interval saves work while many members come and go. Partitions without a member do not wait for it.
            long dueInMs = hasUnassigned ? 0 : targetDueInMs(job);
            if (dueInMs == 0) {
                return new Target(epoch, assign(epoch), nextInMs);
            }
            nextInMs = Math.min(nextInMs, dueInMs);
        }
        return new Target(group.targetEpoch(), group.target(sender.memberId()), nextInMs);
    }

    /** Tells if the sender's subscription, or one of the subscribed topics, has changed. */
    private boolean wantsOthers() {
        ShareMember before = group.memberOrNew(sender.memberId());
        return topicsHash != group.topicsHash()
                || !before.client().topicNames().equals(sender.client().topicNames());
    }

    private boolean hasUnassigned() {
        PartitionSet.Builder assigned = new PartitionSet.Builder();
        members.keySet().forEach(memberId -> group.target(memberId).forEach(assigned::add));
        return !ready.minus(assigned.build()).isEmpty();
    }

    /**
     * In a new topic, {@code share.auto.offset.reset} decides where the group starts. A partition that is added to a known
     * topic starts at 0, so that the group misses none of its records.
     */
    private StateJob.Restart firstStates(int epoch) {
        Set<Uuid> known = group.states().initialized().topics();
        Map<SharePartitionKey, Long> startOffsets = new LinkedHashMap<>();
        missing.forEach((topic, partition) -> startOffsets.put(
                new SharePartitionKey(group.groupId(), topic, partition),
                known.contains(topic) ? 0L : ShareStates.UNKNOWN));
        return new StateJob.Restart(group.groupId(), epoch, startOffsets);
    }

    /** A job normally takes milliseconds. The longer it has taken, the less often members ask. */
    private long expectedInMs(StateJob.Initialize job) {
        return job.isRetry() ? StateJobs.RETRY_MS : (draft.nowMs() - job.beganMs()) / 20;
    }

    /** A job's first attempt starts the interval again, since its end will outdate any target from before. */
    private long targetDueInMs(Optional<StateJob.Initialize> job) {
        long sinceMs = group.targetComputedAtMs();
        if (sinceMs != 0 && job.isPresent() && !job.get().isRetry()) {
            sinceMs = Math.max(sinceMs, job.get().beganMs());
        }
        return timing.targetDueInMs(sinceMs, draft.nowMs());
    }

    /** Computes the targets of all members, and returns the sender's. */
    private PartitionSet assign(int epoch) {
        List<SimpleAssignor.Member> subscribers = members.values().stream()
                .map(member -> new SimpleAssignor.Member(
                        member.memberId(), id -> member.subscribesTo(id, topics), group.target(member.memberId())))
                .toList();
        Map<String, PartitionSet> targets = SimpleAssignor.assign(subscribers, ready);
        targets.forEach((memberId, target) -> {
            if (!target.equals(group.target(memberId))) {
                Invariant.check(target.minus(ready).isEmpty(), "only partitions with a state are assigned", target);
                draft.happens(ShareRecords.target(group.groupId(), memberId, target));
            }
        });
        draft.happens(ShareRecords.targetEpoch(group.groupId(), epoch, draft.nowMs()));
        return targets.get(sender.memberId());
    }
}
