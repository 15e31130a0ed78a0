package io.ottla.broker.mirror.keep;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.mirror.report.StopReason;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Gives groups the offsets that they have at the source, without the source's leader epochs. An offset never passes the
 * copied records, and falls only if it is still the copied one. A group with members here is left alone. For one thread.
 */
final class OffsetCopies {
    /** Unchanged offsets are committed again this often, so that they expire no sooner than at the source. */
    private static final long RENEWAL_MS = 600_000;

    /** The last offset that was dealt with, for each group and partition. */
    private final Map<String, Map<ReplicaId, Copied>> copied = new HashMap<>();

    /** The last round in which the source had each group. One that is gone may return with lower offsets. */
    private final Map<String, Long> seenMs = new HashMap<>();

    private long renewedMs;

    private record Copied(long next, TopicMirror.State state) {}

    void copy(Round round, long steadyMs) {
        List<SourceGroups.Group> groups = SourceGroups.read(round);
        Map<TopicPartition, Long> ends = new LogEnds(round).compare();
        boolean renews = steadyMs - renewedMs >= RENEWAL_MS;
        renewedMs = renews ? steadyMs : renewedMs;
        forgetExpired(round, steadyMs);
        for (SourceGroups.Group group : groups) {
            Map<ReplicaId, Copied> known = copied.computeIfAbsent(group.id(), any -> new HashMap<>());
            seenMs.put(group.id(), steadyMs);
            List<GroupOffsets.Offset> due = group.offsets().stream()
                    .filter(offset -> ends.containsKey(offset.partition()) && !hasDiverged(offset, round))
                    .map(offset -> capped(offset, ends.get(offset.partition())))
                    .filter(offset -> isDue(offset, known.get(idOf(offset)), renews, round))
                    .toList();
            try {
                if (!due.isEmpty() && store(group, due, known, round)) {
                    due.forEach(offset -> known.put(
                            idOf(offset),
                            new Copied(offset.next(), mirrorOf(offset, round).state())));
                }
            } catch (IOException e) {
                round.problem("cannot copy the offsets of the group " + group.id() + ": " + e.getMessage());
                due.forEach(
                        offset -> round.unsettledTopics.add(offset.partition().topic()));
            }
        }
    }

    /** Forgets the groups that the source has lacked for so long that their copied offsets have expired. */
    private void forgetExpired(Round round, long steadyMs) {
        int minutes = (Integer) round.view.brokerConfigs().get("offsets.retention.minutes");
        seenMs.values().removeIf(ms -> steadyMs - ms > TimeUnit.MINUTES.toMillis(minutes));
        copied.keySet().retainAll(seenMs.keySet());
    }

    /** The beginning of a promotion also renews an offset, since its group may have been deleted or set back here. */
    private static boolean isDue(GroupOffsets.Offset offset, Copied last, boolean renews, Round round) {
        TopicMirror mirror = mirrorOf(offset, round);
        return last == null
                || last.next() != offset.next()
                || (!mirror.isPromoted() && (renews || last.state() != mirror.state()));
    }

    private static GroupOffsets.Offset capped(GroupOffsets.Offset offset, long end) {
        return new GroupOffsets.Offset(
                offset.partition(), offset.topicId(), Math.min(offset.next(), end), offset.metadata());
    }

    private static ReplicaId idOf(GroupOffsets.Offset offset) {
        return new ReplicaId(offset.topicId(), offset.partition().partition());
    }

    private static TopicMirror mirrorOf(GroupOffsets.Offset offset, Round round) {
        return round.mirrors.get(offset.partition().topic());
    }

    private static boolean isPromoted(GroupOffsets.Offset offset, Round round) {
        return mirrorOf(offset, round).isPromoted();
    }

    /** The source's offsets then count other records, and would skip those that only the mirror has. */
    private static boolean hasDiverged(GroupOffsets.Offset offset, Round round) {
        return StopReason.DIVERGED
                .id()
                .equals(mirrorOf(offset, round).stopped().get(offset.partition().partition()));
    }

    /** Returns false if the group has members here, so that the next round tries again. */
    private boolean store(
            SourceGroups.Group group, List<GroupOffsets.Offset> due, Map<ReplicaId, Copied> known, Round round)
            throws IOException {
        int coordinator = Groups.coordinatorOf(round.own, group.id()).orThrow(Reply::reason);
        GroupOffsets here = new GroupOffsets(round.own, coordinator, group.id(), group.isShare());
        Reply<List<GroupOffsets.Offset>> present = here.read(false);
        Map<ReplicaId, Long> own = new HashMap<>();
        if (present.error() != ErrorCode.GROUP_ID_NOT_FOUND) {
            present.orThrow(Reply::reason).stream()
                    .filter(offset -> offset.next() >= 0)
                    .forEach(offset -> own.put(idOf(offset), offset.next()));
        }
        List<GroupOffsets.Offset> changed = new ArrayList<>();
        for (GroupOffsets.Offset offset : due) {
            Long next = own.get(idOf(offset));
            // After the promotion, an operator may have set the group back. Only a new commit at the source overrides
            // that.
            boolean isNews = !isPromoted(offset, round) || known.containsKey(idOf(offset));
            Copied last = known.get(idOf(offset));
            boolean isSetBack = last != null
                    && next != null
                    && next == last.next()
                    && offset.next() < next
                    && !isPromoted(offset, round);
            // A share group would forget which later records are done.
            if (next == null
                    || isSetBack
                    || (isNews && (offset.next() > next || (offset.next() == next && !group.isShare())))) {
                changed.add(offset);
            }
        }
        if (changed.isEmpty()) {
            return true;
        }
        GroupOffsets.Stored stored = here.store(changed);
        if (stored.hasMembers()) {
            if (changed.stream().anyMatch(offset -> !isPromoted(offset, round))) {
                round.problem("the group " + group.id() + " has members here, so its offsets are not copied");
            }
            return false;
        }
        stored.whole().orThrow(Reply::reason);
        for (Reply<Void> outcome : stored.partitions()) {
            outcome.orThrow(Reply::reason);
        }
        return true;
    }
}
