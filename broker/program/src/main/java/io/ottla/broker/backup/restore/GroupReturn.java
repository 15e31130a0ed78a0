package io.ottla.broker.backup.restore;

import io.ottla.broker.backup.format.SavedGroup;
import io.ottla.broker.backup.job.Job;
import io.ottla.broker.observe.status.Names;
import io.ottla.broker.observe.status.Words;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.transfer.TargetWriter;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Gives groups their saved offsets, and the settings that they lack. In an unfinished topic, it replaces any other offset:
 * that may be left from the deleted topic, and would skip records. In a finished one, it replaces none.
 */
final class GroupReturn {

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

    /**
     * Returns the topics in which some group has not got its offsets.
     *
     * @param isWhole true to restore also the settings of groups that read none of the topics
     */
    Set<String> run(List<SavedGroup> groups, boolean isWhole) throws IOException, InterruptedException {
        List<String> restored = new ArrayList<>();
        Set<String> unready = new TreeSet<>();
        for (SavedGroup group : groups) {
            List<GroupOffsets.Offset> offsets = group.offsets().stream()
                    .flatMap(offset -> moved(offset).stream())
                    .toList();
            if (!offsets.isEmpty() && attempt(group, () -> commit(group, offsets))) {
                restored.add(group.id());
            } else {
                offsets.forEach(offset -> unready.add(offset.partition().topic()));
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
        return unready;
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
        TargetWriter.OffsetRule rule =
                (wanted, own) -> topics.get(wanted.partition().topic()).isFinished() ? own < 0 : own != wanted.next();
        var stored = job.writerTo(brokers)
                .storeOffsets(group.id(), group.isShare(), offsets, rule)
                .orThrow();
        if (offsets.stream().anyMatch(each -> stored.own().get(each.partition()) != each.next())) {
            keptOwn.add(group.id());
        }
    }

    private void configure(SavedGroup group) throws IOException {
        var resource = new ConfigResource(ConfigResource.Type.GROUP, group.id());
        Configs.Described live = LastingException.check(
                "read the settings of a group",
                Configs.describe(brokers, List.of(resource), null).getFirst());
        Map<String, String> lacking = new TreeMap<>(group.settings());
        lacking.keySet().removeAll(live.values(live::isOwn).keySet());
        job.writerTo(brokers)
                .storeSettings(group.id(), Configs.setting(lacking))
                .forEach((key, reason) -> job.problem("the setting " + key + " of the group " + Words.name(group.id())
                        + " is not restored: " + reason));
    }
}
