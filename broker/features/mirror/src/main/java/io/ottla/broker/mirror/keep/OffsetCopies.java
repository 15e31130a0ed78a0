package io.ottla.broker.mirror.keep;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.mirror.report.StopReason;
import io.ottla.broker.mirror.transfer.TargetWriter;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.text.Words;
import io.ottla.controller.configdef.Fork;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Gives groups the offsets that they have at the source, without the source's leader epochs. An offset never passes the
 * copied records, and falls only if it is still the copied one. A group with members here is left alone. For one thread.
 *
 * <p>A promoted topic gets no offsets. Nothing compares its log with the source's any more, so the source's offsets may
 * count other records.
 */
final class OffsetCopies {
    /** Unchanged offsets are committed again this often, so that they expire no sooner than at the source. */
    private static final long RENEWAL_MS = 600_000;

    /** The last offset that was dealt with, for each group and partition. */
    private final Map<String, Map<ReplicaId, Copied>> copied = new HashMap<>();

    /** The last round in which the source had each group. One that is gone may return with lower offsets. */
    private final Map<String, Long> seenMs = new HashMap<>();

    private final FinishedJobs finishedJobs = new FinishedJobs();
    private long renewedMs;

    /** @param skipped the number of offsets by which the group had read further here */
    private record Copied(long next, TopicMirror.State state, long skipped) {}

    /** @param groups read in this round */
    void copy(Round round, List<SourceGroups.Group> groups, long steadyMs) {
        Map<TopicPartition, Long> ends = new LogEnds(round).compare();
        finishedJobs.begin(round, ends);
        boolean renews = steadyMs - renewedMs >= RENEWAL_MS;
        renewedMs = renews ? steadyMs : renewedMs;
        forgetExpired(round, steadyMs);
        for (SourceGroups.Group group : groups) {
            if (!group.rows().isEmpty()) {
                seenMs.put(group.id(), steadyMs);
                copy(group, offsetsOf(group, ends, round), renews, round);
            }
        }
    }

    /** The offsets that the group is to have here. */
    private List<GroupOffsets.Offset> offsetsOf(SourceGroups.Group group, Map<TopicPartition, Long> ends, Round round) {
        List<GroupOffsets.Row> rows = group.rows().stream()
                .filter(row -> ends.containsKey(row.offset().partition()) && !hasDiverged(row.offset(), round))
                .toList();
        Stream<GroupOffsets.Offset> offsets = group.isShare()
                ? finishedJobs.startsOf(group.id(), rows, round).stream()
                : rows.stream().map(GroupOffsets.Row::offset);
        return offsets.map(offset -> offset.at(Math.min(offset.next(), ends.get(offset.partition()))))
                .toList();
    }

    private void copy(SourceGroups.Group group, List<GroupOffsets.Offset> offsets, boolean renews, Round round) {
        Map<ReplicaId, Copied> known = copied.computeIfAbsent(group.id(), any -> new HashMap<>());
        List<GroupOffsets.Offset> due = offsets.stream()
                .filter(offset -> isDue(offset, known.get(idOf(offset)), renews, round))
                .toList();
        try {
            if ((due.isEmpty() || store(group, due, known, round))
                    && !group.topics().isEmpty()) {
                round.findings.offsetsArrived(group.id(), group.topics());
                noteSkipped(group, offsets, known, round);
            }
        } catch (IOException e) {
            round.problem("cannot copy the offsets of the group " + group.id() + ": " + e.getMessage());
            due.forEach(offset -> round.unsettledTopics.add(offset.partition().topic()));
        }
    }

    private static void noteSkipped(
            SourceGroups.Group group, List<GroupOffsets.Offset> offsets, Map<ReplicaId, Copied> known, Round round) {
        long skipped = offsets.stream()
                .mapToLong(offset -> known.get(idOf(offset)).skipped())
                .sum();
        if (skipped > 0) {
            round.findings.remark(
                    group.topics(),
                    "the group " + group.id() + " has read " + Words.some(skipped, "record")
                            + " more here than at the source, and is not set back");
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
        return last == null
                || last.next() != offset.next()
                || renews
                || last.state() != mirrorOf(offset, round).state();
    }

    private static ReplicaId idOf(GroupOffsets.Offset offset) {
        return new ReplicaId(offset.topicId(), offset.partition().partition());
    }

    private static TopicMirror mirrorOf(GroupOffsets.Offset offset, Round round) {
        return round.mirrors.get(offset.partition().topic());
    }

    /** The source's offsets then count other records, and would skip those that only the mirror has. */
    private static boolean hasDiverged(GroupOffsets.Offset offset, Round round) {
        Map<String, String> keys =
                round.view.image().configs().ofTopic(offset.partition().topic());
        return Fork.UNKNOWN.equals(keys.get(OttlaConfigKeys.MIRROR_FORKS))
                || StopReason.DIVERGED
                        .id()
                        .equals(mirrorOf(offset, round)
                                .stopped()
                                .get(offset.partition().partition()));
    }

    /** Returns false if the group has members here, so that the next round tries again. */
    private boolean store(
            SourceGroups.Group group, List<GroupOffsets.Offset> due, Map<ReplicaId, Copied> known, Round round)
            throws IOException {
        TargetWriter.OffsetRule rule = (offset, own) -> replaces(offset, own, known.get(idOf(offset)), group);
        TargetWriter.Outcome outcome = round.writer().storeOffsets(group.id(), group.isShare(), due, rule);
        if (outcome instanceof TargetWriter.HasMembers busy) {
            noteMembers(group, busy, round);
            return false;
        }
        Map<TopicPartition, Long> own = outcome.orThrow().own();
        for (GroupOffsets.Offset offset : due) {
            long skipped = Math.max(0, own.get(offset.partition()) - offset.next());
            known.put(
                    idOf(offset),
                    new Copied(offset.next(), mirrorOf(offset, round).state(), skipped));
        }
        return true;
    }

    /**
     * @param next the group's offset here, or -1
     * @param last null if this broker has not dealt with the partition yet
     */
    private static boolean replaces(GroupOffsets.Offset offset, long next, Copied last, SourceGroups.Group group) {
        boolean isSetBack = last != null && next == last.next() && offset.next() < next;
        // A share group would forget which later records are done.
        return isSetBack || offset.next() > next || (offset.next() == next && !group.isShare());
    }

    /** With an older offset, the group gets records again. Without any, it may skip them. */
    private static void noteMembers(SourceGroups.Group group, TargetWriter.HasMembers busy, Round round) {
        String problem = "the group " + group.id() + " has members here, so its offsets are not copied";
        round.problem(problem);
        if (busy.refused().stream().allMatch(offset -> busy.own().get(offset.partition()) >= 0)) {
            round.findings.remark(group.topics(), problem + " any more. It may get some records again");
        } else {
            round.findings.lack(Gap.Kind.GROUP.gap(group.id(), group.topics(), problem, "Stop its members here."));
        }
    }
}
