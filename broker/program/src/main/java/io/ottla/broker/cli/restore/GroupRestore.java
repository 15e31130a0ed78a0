package io.ottla.broker.cli.restore;

import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.transfer.TargetWriter;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.SavedOffset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gives groups their saved offsets, in the partitions in which they have none. */
final class GroupRestore {

    private final Target target;
    private final Report report;

    /** Most groups of a partition were saved in the same epoch. */
    private final Map<Epoch, Long> endOffsets = new HashMap<>();

    private record Epoch(RemotePartition partition, int leaderEpoch) {}

    GroupRestore(Target target, Report report) {
        this.target = target;
        this.report = report;
    }

    static GroupOffsets.Offset offsetOf(SavedOffset saved) {
        RemotePartition place = saved.partition();
        var name = new TopicPartition(place.topic(), place.partition());
        return new GroupOffsets.Offset(name, place.topicId(), saved.nextOffset(), saved.metadata());
    }

    void restore(Map<SavedOffset.Group, List<SavedOffset>> byGroup) throws IOException, InterruptedException {
        if (byGroup.isEmpty()) {
            report.say("The bucket has no offsets of groups for these topics.");
        }
        for (var group : byGroup.entrySet()) {
            report.attempt("the group " + group.getKey().id(), () -> restoreGroup(group.getKey(), group.getValue()));
        }
    }

    private void restoreGroup(SavedOffset.Group group, List<SavedOffset> saved)
            throws IOException, InterruptedException {
        List<GroupOffsets.Offset> offsets = new ArrayList<>();
        Map<TopicPartition, String> notes = new HashMap<>();
        for (SavedOffset each : saved) {
            RemotePartition place = each.partition();
            long next = Math.min(each.nextOffset(), endOf(new Epoch(place, each.leaderEpoch())));
            offsets.add(offsetOf(each).at(next));
            if (next < each.nextOffset()) {
                notes.put(
                        offsets.getLast().partition(),
                        "  In " + place + ", it was at offset " + each.nextOffset()
                                + ", among lost records. It goes on at " + next + ".");
            }
        }
        var stored = target.patiently(() -> target.writer()
                .storeOffsets(group.id(), group.isShare(), offsets, TargetWriter.OffsetRule.ONLY_MISSING)
                .orThrow());
        int kept = saved.size() - stored.written().size();
        report.say("Group " + group.id() + ": restored "
                + Report.count(stored.written().size(), "offset")
                + (kept == 0 ? "" : ", and kept " + kept + " that it has in this cluster"));
        offsets.stream()
                .filter(each ->
                        notes.containsKey(each.partition()) && stored.own().get(each.partition()) == each.next())
                .forEach(each -> report.say(notes.get(each.partition())));
    }

    /** The log's present end would let a group skip the records that were written since the restore began. */
    private long endOf(Epoch epoch) throws IOException, InterruptedException {
        if (!endOffsets.containsKey(epoch)) {
            endOffsets.put(
                    epoch,
                    target.patiently(() -> target.leaderOf(epoch.partition()).endOf(epoch.leaderEpoch())));
        }
        return endOffsets.get(epoch);
    }
}
