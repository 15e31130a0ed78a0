package io.ottla.broker.cli.restore;

import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.SavedOffset;
import io.ottla.storage.remote.SavedState;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Gives groups their saved offsets, in the partitions in which they have none. */
final class GroupRestore {

    private final Target target;
    private final Report report;

    /** Most groups of a partition were saved in the same epoch. */
    private final Map<Epoch, Long> endOffsets = new HashMap<>();

    private record Epoch(RemotePartition partition, int leaderEpoch) {}

    private record Place(Uuid topicId, int partition) {}

    GroupRestore(Target target, Report report) {
        this.target = target;
        this.report = report;
    }

    void restore(SavedState state, Set<RemotePartition> restored) throws IOException, InterruptedException {
        List<SavedOffset> all =
                state.offsets(reason -> report.problem(reason + ", so the offsets of its groups are not restored"));
        Map<SavedOffset.Group, List<SavedOffset>> byGroup = all.stream()
                .filter(offset -> restored.contains(offset.partition()))
                .sorted(Comparator.comparing(offset -> offset.group().id()))
                .collect(Collectors.groupingBy(SavedOffset::group, LinkedHashMap::new, Collectors.toList()));
        if (byGroup.isEmpty()) {
            report.say("The bucket has no offsets of groups for these topics.");
        }
        for (var group : byGroup.entrySet()) {
            report.attempt("the group " + group.getKey().id(), () -> restoreGroup(group.getKey(), group.getValue()));
        }
    }

    private void restoreGroup(SavedOffset.Group group, List<SavedOffset> saved)
            throws IOException, InterruptedException {
        Set<Place> taken = target.patiently(() -> withOffsets(group));
        List<SavedOffset> missing = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (SavedOffset offset : saved) {
            if (!taken.contains(
                    new Place(offset.partition().topicId(), offset.partition().partition()))) {
                SavedOffset capped = offset.cappedAt(endOf(new Epoch(offset.partition(), offset.leaderEpoch())));
                missing.add(capped);
                if (!capped.equals(offset)) {
                    notes.add("  In " + offset.partition() + ", it was at offset " + offset.nextOffset()
                            + ", among lost records. It goes on at " + capped.nextOffset() + ".");
                }
            }
        }
        var byTopic = missing.stream()
                .collect(
                        Collectors.groupingBy(offset -> offset.partition().topic(), TreeMap::new, Collectors.toList()));
        for (List<SavedOffset> offsets : byTopic.values()) {
            if (!target.patiently(() -> commit(group, offsets))) {
                throw new LastingException("it has members; stop its consumers");
            }
        }
        int kept = saved.size() - missing.size();
        report.say("Group " + group.id() + ": restored " + Report.count(missing.size(), "offset")
                + (kept == 0 ? "" : ", and kept " + kept + " that it has in this cluster"));
        notes.forEach(report::say);
    }

    private Set<Place> withOffsets(SavedOffset.Group group) throws IOException {
        return target.check("read its offsets", target.offsetsOf(group).read(false)).stream()
                .filter(offset -> offset.next() >= 0)
                .map(offset -> new Place(offset.topicId(), offset.partition().partition()))
                .collect(Collectors.toSet());
    }

    /** Returns false if the group refuses because it has members. */
    private boolean commit(SavedOffset.Group group, List<SavedOffset> saved) throws IOException {
        List<GroupOffsets.Offset> offsets = new ArrayList<>();
        for (SavedOffset each : saved) {
            var name = new TopicPartition(
                    each.partition().topic(), each.partition().partition());
            offsets.add(new GroupOffsets.Offset(name, each.partition().topicId(), each.nextOffset(), each.metadata()));
        }
        GroupOffsets.Stored stored = target.offsetsOf(group).store(offsets);
        if (stored.hasMembers()) {
            return false;
        }
        target.check("set its offsets", stored.whole());
        for (Reply<Void> outcome : stored.partitions()) {
            target.check("set its offsets", outcome);
        }
        return true;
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
