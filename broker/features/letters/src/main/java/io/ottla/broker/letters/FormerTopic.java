package io.ottla.broker.letters;

import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.remote.Era;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the topic from which an undelete has brought letters back. They have the same offsets in both topics. */
record FormerTopic(ClusterLink cluster, LetterTopic letters) {
    private static final List<String> KEYS = List.of(OttlaConfigKeys.MIRROR_SOURCE, OttlaConfigKeys.MIRROR_STATE);

    /**
     * @param letters has the end offsets of the letters that came back. Later letters may have the offsets of letters that
     *     did not
     * @param wasCopy true if that topic was itself undeleted, restored or mirrored
     */
    record Found(LetterTopic letters, boolean wasCopy) {}

    /**
     * Empty unless the topic has come from the bin.
     *
     * @throws UnknownProgressException if it may have, and the user may not see its settings
     */
    Optional<Found> find() throws IOException {
        Optional<TopicMirror.Source> source = cluster.insist(this::source);
        if (source.isEmpty()) {
            return Optional.empty();
        }
        List<Long> ends = endsBefore(source.get().firstEpoch());
        var former = new LetterTopic(source.get().clusterId(), source.get().topicId(), letters.startOffsets(), ends);
        return Optional.of(new Found(former, Era.startBefore(source.get().firstEpoch()) > 0));
    }

    private Optional<TopicMirror.Source> source() throws IOException {
        Optional<Map<String, String>> settings = cluster.settingsOf(letters.name(), KEYS);
        if (settings.isEmpty() && isCopy()) {
            throw new UnknownProgressException(letters.name() + " may have come from the bin, and finding its earlier"
                    + " replays needs the right DescribeConfigs on it");
        }
        return settings.flatMap(TopicMirror::of).map(TopicMirror::source).filter(TopicMirror.Source::isBin);
    }

    /** The leader epochs show if a topic was undeleted, restored or mirrored. */
    private boolean isCopy() throws IOException {
        var topic = RefusedException.unless("find the topic " + letters.name(), cluster.describe(letters.name()));
        return topic.partitions().stream().anyMatch(partition -> Era.startOf(partition.leaderEpoch()) > 0);
    }

    private List<Long> endsBefore(int epoch) throws IOException {
        List<Long> ends = new ArrayList<>(cluster.offsets(letters.name(), PartitionReads.LATEST));
        return cluster.insist(() -> {
            List<LedPartition> all = new ArrayList<>();
            for (int index = 0; index < ends.size(); index++) {
                all.add(cluster.leaderOf(letters.id(), new TopicPartition(letters.name(), index)));
            }
            for (var led : LedPartition.byLeader(all).entrySet()) {
                Map<TopicPartition, Integer> asked =
                        led.getValue().stream().collect(Collectors.toMap(name -> name, _ -> PartitionReads.ANY_EPOCH));
                var found = PartitionReads.endsOfEpoch(cluster.brokers(), led.getKey(), asked, _ -> epoch - 1);
                if (found.size() < asked.size()) {
                    throw new IOException("a partition of " + letters.name() + " has no leader that responds");
                }
                // A log without a later epoch tells no end.
                found.forEach((name, end) -> ends.set(name.partition(), end < 0 ? ends.get(name.partition()) : end));
            }
            return List.copyOf(ends);
        });
    }
}
