package io.ottla.broker.observe.console;

import io.ottla.broker.observe.console.Condition.Level;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.tier.TierSnapshot;
import io.ottla.broker.tier.TierSnapshot.Led;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Describes both tiers of tiered topics. Each leader tells its offsets. Kafka's protocol has no request for remote sizes
 * and troubles, so these are known only for the partitions that this broker leads.
 */
public record Tiers(Supplier<TierSnapshot> own, Predicate<String> isTiered) implements ConditionSource {
    /** As in the alert {@code OttlaUploadsWait}. */
    private static final Duration WAIT_MAX = Duration.ofMinutes(15);

    /** The problems in the topics that a viewer sees. Their reasons name the store, and so are about the cluster. */
    @Override
    public List<Condition> conditions(Set<String> topics, boolean seesCluster) {
        TierSnapshot tier = own.get();
        List<Led> led = tier.partitions().stream()
                .filter(one -> topics.contains(one.name().topic()))
                .toList();
        Optional<Condition> ofStore = tier.trouble()
                .map(reason -> new Condition(
                        Level.WARNING, seesCluster ? reason : "Tiered storage cannot use its store", null));
        return Stream.of(
                        first(led, Led::hasGap, Level.BAD, "Some records of %s are in neither tier"),
                        ofStore.or(() -> first(
                                led,
                                one -> one.trouble().isPresent() && !one.hasGap(),
                                Level.WARNING,
                                "Tiered storage fails for %s")),
                        first(
                                led,
                                one -> one.backlog().oldestAgeMs() > WAIT_MAX.toMillis(),
                                Level.WARNING,
                                "A segment of %s has waited over " + WAIT_MAX.toMinutes() + " minutes for its upload"))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Condition> first(List<Led> led, Predicate<Led> isHit, Level level, String sentence) {
        return led.stream()
                .filter(isHit)
                .map(one -> one.name().topic())
                .min(Comparator.naturalOrder())
                .map(topic -> new Condition(level, sentence.formatted(topic), "topics/" + topic));
    }

    /** Adds a row for each partition to the page of a tiered topic. */
    JsonObject addTo(JsonObject page, Snapshot snapshot, String name, ClusterClient client) {
        Snapshot.Topic topic = snapshot.topics().get(name);
        Map<Integer, List<TopicPartition>> leaders = new TreeMap<>();
        for (Snapshot.Partition partition : topic.partitions()) {
            if (partition.leader() >= 0 && !snapshot.unreachable().containsKey(partition.leader())) {
                leaders.computeIfAbsent(partition.leader(), unused -> new ArrayList<>())
                        .add(new TopicPartition(name, partition.index()));
            }
        }
        Offsets offsets = Offsets.ask(client, leaders);
        Map<Integer, Led> led = new HashMap<>();
        if (snapshot.sight().hasCluster()) {
            own.get().partitions().stream()
                    .filter(one -> one.name().topicId().equals(topic.id()))
                    .forEach(one -> led.put(one.name().partition(), one));
        }
        return page.put("tiers", topic.partitions(), partition -> {
            JsonObject row = offsets.row(new TopicPartition(name, partition.index()));
            Led figures = led.get(partition.index());
            return figures == null ? row.putNull("remote") : row.put("remote", remote(figures));
        });
    }

    private static JsonObject remote(Led led) {
        return new JsonObject()
                .put("sizeBytes", led.remoteBytes())
                .put("segments", led.remoteSegments())
                .put("waitingBytes", led.backlog().bytes())
                .put("waitingMs", led.backlog().oldestAgeMs())
                .put("problem", led.trouble().orElse(null));
    }

    private record Offsets(
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> localStarts,
            Map<TopicPartition, Long> lastRemote) {
        static Offsets ask(ClusterClient client, Map<Integer, List<TopicPartition>> leaders) {
            Offsets found = new Offsets(new HashMap<>(), new HashMap<>(), new HashMap<>());
            try {
                Topics.none(client);
                found.starts.putAll(PartitionReads.offsets(client, leaders, PartitionReads.EARLIEST));
                found.localStarts.putAll(PartitionReads.offsets(client, leaders, PartitionReads.EARLIEST_LOCAL));
                found.lastRemote.putAll(PartitionReads.offsets(client, leaders, PartitionReads.LATEST_TIERED));
            } catch (IOException silent) {
                // The rest of the page is still of use. The next census finds the silent broker.
            }
            return found;
        }

        JsonObject row(TopicPartition partition) {
            return new JsonObject()
                    .put("partition", partition.partition())
                    .putKnown("startOffset", starts.getOrDefault(partition, -1L))
                    .putKnown("localStartOffset", localStarts.getOrDefault(partition, -1L))
                    .putKnown("lastRemoteOffset", lastRemote.getOrDefault(partition, -1L));
        }
    }
}
