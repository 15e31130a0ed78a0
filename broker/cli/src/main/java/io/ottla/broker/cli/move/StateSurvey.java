package io.ottla.broker.cli.move;

import io.ottla.broker.cli.move.StateTally.Item;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.MissingApiException;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.SkippedAnswerException;
import io.ottla.broker.peer.client.Transactions;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts the state of one broker, with small requests. A part that cannot be counted leaves a gap. Used once. */
final class StateSurvey {
    private static final int ITEMS_OF_REQUEST = 100;
    /** Only a large log can have many producers. It is asked alone, since the answer takes the broker's heap. */
    private static final long LOG_BYTES_OF_REQUEST = 32 << 20;

    private static final int LISTED_PRODUCER_BYTES = 37;
    /** With an id of {@link #USUAL_ID_LENGTH}. */
    private static final int LISTED_TRANSACTION_BYTES = 32;

    private static final int USUAL_ID_LENGTH = 16;
    private static final int ID_CHARACTER_BYTES = 4;
    /** What a group keeps for each topic with offsets, and for each partition of a member. */
    private static final int GROUP_ENTRY_BYTES = 200;

    private final ClusterSurvey.Result cluster;
    private final ClusterFacts.Broker broker;
    private final BrokerConnection connection;
    private final StateTally tally = new StateTally();

    private interface Count {
        void run() throws IOException;
    }

    StateSurvey(ClusterSurvey.Result cluster, ClusterFacts.Broker broker, BrokerConnection connection) {
        this.cluster = cluster;
        this.broker = broker;
        this.connection = connection;
    }

    /** @param logDirs the broker's log directories if it runs on this machine; otherwise empty */
    StateTally take(List<Path> logDirs) throws IOException {
        tally.add(Item.TOPICS, cluster.metadata().topics().size());
        cluster.metadata()
                .topics()
                .forEach(topic -> tally.add(Item.PARTITIONS, topic.partitions().size()));
        Map<TopicPartition, Long> sizes =
                new TreeMap<>(Nodes.sizes(valueOf(Item.REPLICAS, Nodes.folders(connection, broker.id(), null))));
        tally.add(Item.REPLICAS, sizes.size());
        countSegments(sizes, logDirs);
        connection.skipAnswersAbove(Runtime.getRuntime().maxMemory() / 32);
        attempt(Item.PRODUCERS, () -> countProducers(sizes));
        attempt(Item.GROUPS, this::countGroups);
        attempt(Item.TRANSACTIONAL_IDS, this::countTransactionalIds);
        return tally;
    }

    private void attempt(Item item, Count count) throws IOException {
        try {
            count.run();
        } catch (MissingApiException | SkippedAnswerException unanswered) {
            tally.noteGap(item, unanswered.getMessage());
        }
    }

    private <T> T valueOf(Item item, Reply<T> reply) {
        if (!reply.isOk()) {
            tally.noteGap(item, "the broker responds with " + reply.error());
        }
        return reply.value();
    }

    private void countSegments(Map<TopicPartition, Long> sizes, List<Path> logDirs) {
        String key = "log.segment.bytes";
        String usual = broker.configs()
                .set()
                .getOrDefault(key, broker.configs().defaults().getOrDefault(key, "1073741824"));
        Map<String, String> segmentBytes = new HashMap<>();
        cluster.facts()
                .topics()
                .forEach(topic ->
                        segmentBytes.put(topic.name(), topic.overrides().getOrDefault("segment.bytes", usual)));
        sizes.forEach((name, bytes) -> {
            long count = logDirs.stream()
                    .mapToLong(dir -> segmentsIn(dir.resolve(name.toString())))
                    .sum();
            if (count == 0) {
                tally.noteGap(
                        Item.SEGMENTS, "without --config and the broker's log directories, each is taken to be full");
                count = 1
                        + bytes
                                / Long.parseLong(segmentBytes
                                        .getOrDefault(name.topic(), usual)
                                        .strip());
            }
            tally.add(Item.SEGMENTS, count);
        });
    }

    private static long segmentsIn(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".log")).count();
        } catch (IOException | UncheckedIOException elsewhere) {
            return 0;
        }
    }

    private void countProducers(Map<TopicPartition, Long> sizes) throws IOException {
        for (List<TopicPartition> some : Parts.ofWeight(
                LOG_BYTES_OF_REQUEST,
                sizes.keySet(),
                name -> Math.max(sizes.get(name), LOG_BYTES_OF_REQUEST / ITEMS_OF_REQUEST))) {
            try {
                PartitionReads.producerCounts(connection, broker.id(), some)
                        .forEach(count -> tally.add(Item.PRODUCERS, valueOf(Item.PRODUCERS, count)));
            } catch (SkippedAnswerException large) {
                tally.add(Item.PRODUCERS, large.sizeBytes() / LISTED_PRODUCER_BYTES);
            }
        }
    }

    private void countGroups() throws IOException {
        List<Groups.Listed> groups = valueOf(Item.GROUPS, Groups.list(connection, broker.id()));
        tally.add(Item.GROUPS, groups.size());
        for (List<Groups.Listed> some : Parts.ofAtMost(ITEMS_OF_REQUEST, groups)) {
            attempt(Item.OFFSETS, () -> countOffsets(some));
            attempt(Item.MEMBERS, () -> countMembers(some));
        }
    }

    private void countOffsets(List<Groups.Listed> groups) throws IOException {
        try {
            GroupOffsets.ofAll(connection, broker.id(), groups)
                    .values()
                    .forEach(rows -> addOffsets(valueOf(Item.OFFSETS, rows)));
        } catch (SkippedAnswerException large) {
            if (groups.size() == 1) {
                throw large;
            }
            for (Groups.Listed group : groups) {
                countOffsets(List.of(group));
            }
        }
    }

    private void addOffsets(List<GroupOffsets.Row> rows) {
        tally.add(Item.OFFSETS, rows.size());
        for (GroupOffsets.Row row : rows) {
            tally.addBytes(2L * Objects.toString(row.offset().metadata(), "").length());
            tally.addBytes(row.offset().partition().partition() == 0 ? GROUP_ENTRY_BYTES : 0);
        }
    }

    private void countMembers(List<Groups.Listed> groups) throws IOException {
        Map<String, List<String>> byType = new TreeMap<>();
        groups.stream()
                .filter(group -> !"Empty".equalsIgnoreCase(group.state()))
                .forEach(group -> byType.computeIfAbsent(group.type(), type -> new ArrayList<>())
                        .add(group.id()));
        GroupMembers members = new GroupMembers(connection, broker.id(), assignment -> Optional.empty());
        for (var ofType : byType.entrySet()) {
            for (var group : members.describe(ofType.getKey(), ofType.getValue())) {
                for (GroupMembers.Member member : valueOf(Item.MEMBERS, group).members()) {
                    tally.add(Item.MEMBERS, 1);
                    tally.addBytes(
                            (long) GROUP_ENTRY_BYTES * member.partitions().size());
                }
            }
        }
    }

    private void countTransactionalIds() throws IOException {
        if (Transactions.areSomeHidden(connection)) {
            tally.noteGap(Item.TRANSACTIONAL_IDS, "they need the right Describe");
        }
        try {
            List<String> ids = valueOf(Item.TRANSACTIONAL_IDS, Transactions.ids(connection, broker.id()));
            tally.add(Item.TRANSACTIONAL_IDS, ids.size());
            ids.forEach(id -> tally.addBytes((long) ID_CHARACTER_BYTES * id.length()));
        } catch (SkippedAnswerException large) {
            long count = large.sizeBytes() / LISTED_TRANSACTION_BYTES;
            tally.add(Item.TRANSACTIONAL_IDS, count);
            tally.addBytes(count * ID_CHARACTER_BYTES * USUAL_ID_LENGTH);
        }
    }
}
