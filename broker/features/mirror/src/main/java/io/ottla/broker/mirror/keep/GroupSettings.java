package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.transfer.CopiedSettings;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.ReadingGroup;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.Names;
import io.ottla.controller.configdef.BoundedPattern;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Gives groups the settings that they have at the source, until their topics are promoted. A key is deleted only if it
 * was copied, since an operator may have added keys that the source cannot have. For one thread.
 */
final class GroupSettings {

    /** The keys that each group had at the source when it was last read. */
    private final Map<String, Set<String>> copiedKeys = new HashMap<>();

    /**
     * @param topics the mirrors whose promotion it concerns
     * @param isVital true if its settings are known to exist, or may decide which records it gets
     */
    private record Candidate(Collection<String> topics, boolean isVital) {}

    /** Returns the dead-letter topic of each group that has one. */
    Map<String, String> copy(Round round, SourceGroups groups) throws IOException {
        Map<String, Candidate> candidates = candidates(round, groups);
        copiedKeys.keySet().retainAll(candidates.keySet());
        Map<String, String> deadLetterTopics = new TreeMap<>();
        List<String> unread = new ArrayList<>();
        for (var reply : Configs.describe(
                round.source,
                candidates.keySet().stream().map(GroupSettings::resource).toList(),
                null)) {
            String id = reply.value().resource().name();
            Candidate group = candidates.get(id);
            if (reply.isOk()) {
                Map<String, String> wanted = reply.value().values(reply.value()::isOwn);
                store(round, id, group, wanted);
                deadLetterTopics.compute(id, (any, none) -> wanted.get(ReadingGroup.DEAD_LETTERS));
            } else if (group.isVital()) {
                round.failed(
                        reply,
                        Gap.Kind.GROUP_SETTINGS.gap(
                                id,
                                group.topics(),
                                "cannot read the settings of the group " + id + " at the source: " + reply.reason(),
                                "At the source, give the brokers' user DescribeConfigs on the group."));
            } else {
                unread.add(id);
            }
        }
        if (!unread.isEmpty()) {
            round.findings.remark(
                    round.followedTopics(),
                    "these groups get the default timeouts, since their settings cannot be read at the source: "
                            + Names.shown(unread));
        }
        return deadLetterTopics;
    }

    private static ConfigResource resource(String id) {
        return new ConfigResource(ConfigResource.Type.GROUP, id);
    }

    /** The groups that read mirrors, and those that have settings and have yet to read any topic. */
    private Map<String, Candidate> candidates(Round round, SourceGroups groups) {
        Map<String, Candidate> candidates = new TreeMap<>();
        List<String> followed = round.followedTopics();
        Optional<Set<String>> configured = followed.isEmpty() ? Optional.empty() : configuredAt(round.source);
        if (configured.isPresent()) {
            Set<String> ids = new TreeSet<>(configured.get());
            ids.addAll(copiedKeys.keySet());
            ids.stream()
                    .filter(BoundedPattern.of(round.choice.groups()))
                    .forEach(id -> candidates.put(id, new Candidate(followed, true)));
        }
        for (SourceGroups.Group group : groups.all()) {
            // A source without such groups may be too old for the question.
            boolean mayHaveSettings = configured.isPresent() ? candidates.containsKey(group.id()) : !group.isClassic();
            if (mayHaveSettings && !group.topics().isEmpty()) {
                candidates.put(group.id(), new Candidate(group.topics(), configured.isPresent() || group.isShare()));
            } else if (mayHaveSettings && !group.hasOffsets() && !followed.isEmpty()) {
                candidates.putIfAbsent(group.id(), new Candidate(followed, group.isShare()));
            } else {
                candidates.remove(group.id());
            }
        }
        return candidates;
    }

    /** Empty before Kafka 4.1, or if the brokers' user lacks DescribeConfigs on the cluster. */
    private static Optional<Set<String>> configuredAt(BrokerCalls source) {
        try {
            return Optional.of(Configs.configuredGroups(source))
                    .filter(Reply::isOk)
                    .map(ids -> Set.copyOf(ids.value()));
        } catch (IOException unsupported) {
            return Optional.empty();
        }
    }

    private void store(Round round, String id, Candidate group, Map<String, String> wanted) throws IOException {
        List<AlterableConfig> edits = CopiedSettings.edits(
                round.view.image().configs().of(resource(id)), wanted, copiedKeys.getOrDefault(id, Set.of()));
        Map<String, String> refused = round.writer().storeSettings(id, edits);
        refused.forEach((key, reason) -> round.findings.lack(Gap.Kind.GROUP_SETTINGS.gap(
                id,
                group.topics(),
                "cannot copy the setting " + key + " of the group " + id + ": " + reason,
                "Change the setting at the source, or the limit in the settings of the brokers here.")));
        if (refused.isEmpty()) {
            copiedKeys.compute(id, (any, before) -> wanted.isEmpty() ? null : wanted.keySet());
            if (!wanted.isEmpty()) {
                round.findings.settingsArrived(id, group.topics());
            }
        }
    }
}
