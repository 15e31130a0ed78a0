package io.ottla.broker.backup.restore;

import io.ottla.broker.backup.format.SavedGroup;
import io.ottla.broker.backup.job.Job;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.observe.status.Names;
import io.ottla.broker.observe.status.Words;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gives groups their saved offsets, and the settings that they lack. In an unfinished topic, it replaces any other offset:
 * that may be left from the deleted topic, and would skip records. In a finished one, it replaces none.
 */
final class GroupReturn {
    /** The offsets of one request become one batch, and each may have 4 KiB of metadata. */
    private static final int OFFSETS_OF_REQUEST_MAX = 200;

    private final BrokerCalls brokers;
    private final Job job;
    private final Map<String, Target> topics = new HashMap<>();
    private final Set<String> keptOwn = new TreeSet<>();

    /** A renamed topic gets no offsets, since its groups read the other name. */
    GroupReturn(BrokerCalls brokers, Job job, List<Target> restored) {
        this.brokers = brokers;
        this.job = job;
        restored.stream().filter(topic -> !topic.isRenamed()).forEach(topic -> topics.put(topic.name(), topic));
    }

    /** @param isWhole true to restore also the settings of groups that read none of the topics */
    void run(List<SavedGroup> groups, boolean isWhole) throws IOException, InterruptedException {
        List<String> restored = new ArrayList<>();
        for (SavedGroup group : groups) {
            List<GroupOffsets.Offset> offsets = group.offsets().stream()
                    .flatMap(offset -> moved(offset).stream())
                    .toList();
            if (!offsets.isEmpty() && attempt(group, () -> commit(group, offsets))) {
                restored.add(group.id());
            }
            if (!group.settings().isEmpty() && (isWhole || !offsets.isEmpty())) {
                attempt(group, () -> configure(group));
            }
            job.progress(() -> "restored " + Words.some(restored.size(), "group"));
        }
        if (!restored.isEmpty()) {
            job.say("These groups have their offsets: " + Names.shown(restored) + ".");
        }
        if (!keptOwn.isEmpty()) {
            job.say("These groups have committed other offsets meanwhile, and keep them: " + Names.shown(keptOwn)
                    + ".");
        }
    }

    private boolean attempt(SavedGroup group, Patience.Action action) throws IOException, InterruptedException {
        try {
            job.insist(action);
            return true;
        } catch (LastingException refused) {
            job.problem("the group " + Words.name(group.id()) + " is not restored: " + refused.getMessage());
            return false;
        }
    }

    /** The offset in the new topic. Beyond the point's end, it would skip the records that are written next. */
    private Optional<GroupOffsets.Offset> moved(GroupOffsets.Offset offset) {
        int partition = offset.partition().partition();
        return Optional.ofNullable(topics.get(offset.partition().topic()))
                .filter(topic -> topic.saved().facts().id().equals(offset.topicId())
                        && partition < topic.saved().logs().size())
                .map(topic -> {
                    long next = Math.min(
                            offset.next(), topic.saved().logs().get(partition).endOffset());
                    return new GroupOffsets.Offset(offset.partition(), topic.id(), next, offset.metadata());
                });
    }

    private void commit(SavedGroup group, List<GroupOffsets.Offset> offsets) throws IOException {
        int coordinator =
                LastingException.check("find the coordinator of a group", Groups.coordinatorOf(brokers, group.id()));
        var live = new GroupOffsets(brokers, coordinator, group.id(), group.isShare());
        for (var some : Parts.ofAtMost(OFFSETS_OF_REQUEST_MAX, lacking(live, offsets))) {
            GroupOffsets.Stored stored = live.store(some);
            if (stored.hasMembers()) {
                throw new LastingException("it has members; stop its consumers, and repeat the command");
            }
            LastingException.check("set offsets", stored.whole());
            for (Reply<Void> reply : stored.partitions()) {
                LastingException.check("set offsets", reply);
            }
        }
        if (!lacking(live, offsets).isEmpty()) {
            throw new IOException("the group " + Words.name(group.id()) + " does not keep its offsets");
        }
    }

    private List<GroupOffsets.Offset> lacking(GroupOffsets live, List<GroupOffsets.Offset> wanted) throws IOException {
        Map<ReplicaId, Long> present = new HashMap<>();
        LastingException.check("read offsets", live.read(false))
                .forEach(offset -> present.put(idOf(offset), offset.next()));
        List<GroupOffsets.Offset> lacking = new ArrayList<>();
        for (GroupOffsets.Offset offset : wanted) {
            long own = present.getOrDefault(idOf(offset), -1L);
            boolean isFinished = topics.get(offset.partition().topic()).isFinished();
            if (isFinished ? own < 0 : own != offset.next()) {
                lacking.add(offset);
            } else if (own != offset.next()) {
                keptOwn.add(live.groupId());
            }
        }
        return lacking;
    }

    private static ReplicaId idOf(GroupOffsets.Offset offset) {
        return new ReplicaId(offset.topicId(), offset.partition().partition());
    }

    private void configure(SavedGroup group) throws IOException {
        var resource = new ConfigResource(ConfigResource.Type.GROUP, group.id());
        Configs.Described live = LastingException.check(
                "read the settings of a group",
                Configs.describe(brokers, List.of(resource), null).getFirst());
        Set<String> own = live.values(live::isOwn).keySet();
        var edits = group.settings().entrySet().stream()
                .filter(each -> !own.contains(each.getKey()))
                .map(each -> Configs.Edit.SET.of(each.getKey(), each.getValue()))
                .toList();
        if (!edits.isEmpty()) {
            LastingException.check("change the settings of a group", Configs.change(brokers, resource, edits, false));
        }
    }
}
