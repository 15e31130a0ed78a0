package io.ottla.bench.history;

import io.ottla.bench.aged.AgedTopic;
import io.ottla.bench.aged.Aging;
import io.ottla.bench.load.BrokerClient;
import io.ottla.bench.proc.PageCache;
import io.ottla.compat.process.Target;
import io.ottla.testkit.aged.AgedLog;
import io.ottla.testkit.aged.Content;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/** Makes topics of one size whose records are written straight into the nodes' folders. For use by one thread. */
public final class OldTopics {
    private static final int VALUE_BYTES = 1_000;

    /** The writer holds a segment in memory. */
    private static final int SEGMENT_BYTES_MAX = 128 << 20;

    /** The age of the records neither deletes nor rolls a segment. A compaction in several passes goes on to the end. */
    private static final Map<String, String> CONFIGS = Map.ofEntries(
            Map.entry("retention.ms", "-1"),
            Map.entry("segment.ms", Long.toString(2 * AgedLog.AGE.toMillis())),
            Map.entry("min.cleanable.dirty.ratio", "0"),
            Map.entry("min.insync.replicas", "1"));

    private final long sizeBytes;
    private final Map<String, OldTopic> topics = new HashMap<>();

    /** The kinds of topics. Single replicas keep the time for the writing short. */
    public enum Kind {
        REPLICATED(48, 3),
        MOVED(48, 1),
        /** A round uses it up, so each round has its own. */
        KEYED(6, 1);

        private final int partitions;
        private final int replicas;

        Kind(int partitions, int replicas) {
            this.partitions = partitions;
            this.replicas = replicas;
        }

        private String topicOf(int round) {
            return name().toLowerCase(Locale.ROOT) + (this == KEYED ? Integer.toString(round) : "");
        }
    }

    public OldTopics(long sizeBytes) {
        this.sizeBytes = sizeBytes;
    }

    /** Creates the topics, stops the nodes, and writes the records. */
    public void write(ThreeNodes nodes, Set<Kind> kinds, int rounds) throws IOException, InterruptedException {
        nodes.await(
                "all brokers to join",
                () -> nodes.admin().describeCluster().nodes().get().size() == ThreeNodes.IDS.size());
        List<Path> folders = nodes.all().stream().map(Target::dataFolder).toList();
        List<AgedTopic> recipes = new ArrayList<>();
        for (Kind kind : kinds) {
            for (String name : IntStream.range(0, rounds)
                    .mapToObj(kind::topicOf)
                    .distinct()
                    .toList()) {
                AgedTopic recipe = recipe(name, kind);
                OldTopic topic = new OldTopic(create(nodes, recipe, kind.replicas), folders);
                nodes.await("the folders of " + name, () -> topic.folderCount() == kind.partitions * kind.replicas);
                recipes.add(recipe);
                topics.put(name, topic);
            }
        }
        nodes.settle();
        nodes.stop();
        new Aging(recipes, nodes.patience()).write(folders);
        PageCache.flush(folders.getFirst());
    }

    /** The closed segments have nearly all records, since compaction leaves out the active one. */
    private AgedTopic recipe(String name, Kind kind) {
        long logBytes = sizeBytes / kind.partitions;
        int segmentBytes = (int) (logBytes / Math.ceilDiv(logBytes, SEGMENT_BYTES_MAX));
        AgedLog log = new AgedLog(
                Content.repeatedKeys(VALUE_BYTES), logBytes, segmentBytes, 1, System.currentTimeMillis(), 1);
        return new AgedTopic(name, CONFIGS, Collections.nCopies(kind.partitions, log));
    }

    private static BrokerClient.Topic create(ThreeNodes nodes, AgedTopic recipe, int replicas)
            throws InterruptedException {
        Map<Integer, List<Integer>> places = new HashMap<>();
        for (TopicPartition partition : recipe.partitions()) {
            // The followers change places, so that both other nodes take over from a stopped leader.
            int stride = 1 + partition.partition() % 2;
            places.put(
                    partition.partition(),
                    IntStream.range(0, replicas)
                            .mapToObj(i -> OldTopic.nodeOf(partition, i * stride))
                            .toList());
        }
        NewTopic topic = new NewTopic(recipe.name(), places).configs(recipe.configs());
        var id = ThreeNodes.answer(
                "a topic", nodes.admin().createTopics(List.of(topic)).topicId(topic.name()));
        return new BrokerClient.Topic(
                topic.name(), new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()), places.size());
    }

    /** @param round counts from 0 */
    public OldTopic get(Kind kind, int round) {
        return topics.get(kind.topicOf(round));
    }
}
