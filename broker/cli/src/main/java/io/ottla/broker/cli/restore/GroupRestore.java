package io.ottla.broker.cli.restore;

import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.mirror.transfer.TargetWriter;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.Words;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Gives groups their saved offsets, and the settings that they lack.
 *
 * <p>In an open topic, a group keeps any offset that it has. In a closed topic, the saved offset replaces any other:
 * that may be left from the deleted topic, and would skip records.
 */
final class GroupRestore {
    private final BrokerCalls brokers;
    private final Job job;
    private final Listener listener;
    private final Set<String> openTopics;

    GroupRestore(BrokerCalls brokers, Job job, Listener listener, List<Target> topics) {
        this.brokers = brokers;
        this.job = job;
        this.listener = listener;
        this.openTopics =
                topics.stream().filter(Target::isOpen).map(Target::name).collect(Collectors.toSet());
    }

    /** Returns the names of the topics in which some group has not got its offsets. */
    Set<String> run(List<Source.Group> groups) throws IOException, InterruptedException {
        Set<String> withoutOffsets = new HashSet<>();
        for (Source.Group group : groups) {
            String subject = "the group " + Words.name(group.id());
            List<GroupOffsets.Offset> offsets =
                    group.positions().stream().map(Source.Position::restored).toList();
            if (!offsets.isEmpty() && !Restore.attempt(job, subject, () -> commit(group, offsets))) {
                offsets.forEach(offset -> withoutOffsets.add(offset.partition().topic()));
            }
            if (!group.settings().isEmpty()) {
                Restore.attempt(job, subject, () -> job.insist(() -> configure(group)));
            }
        }
        listener.groupsFinished();
        return withoutOffsets;
    }

    private void commit(Source.Group group, List<GroupOffsets.Offset> offsets)
            throws IOException, InterruptedException {
        TargetWriter.OffsetRule rule =
                (wanted, own) -> openTopics.contains(wanted.partition().topic()) ? own < 0 : own != wanted.next();
        TargetWriter.Stored stored = job.ask(() -> job.writerTo(brokers)
                .storeOffsets(group.id(), group.isShare(), offsets, rule)
                .orThrow());
        listener.groupRestored(group, stored);
    }

    private void configure(Source.Group group) throws IOException {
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
