package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Two groups that read a topic of {@link NumberedRecords}: one with the classic protocol, and one with the consumer
 * protocol. Each has two members.
 */
final class ReadingGroups implements AutoCloseable {
    private static final Map<String, String> GROUPS = Map.of("classic-group", "classic", "new-group", "consumer");
    private static final Duration CAUGHT_UP_WITHIN = Duration.ofMinutes(3);

    private final Admin admin;
    private final List<GroupMember> members = new ArrayList<>();

    /** The committed offsets that were seen last. */
    private final Map<String, Map<TopicPartition, Long>> committed = new HashMap<>();

    ReadingGroups(ProcessCluster cluster, String topic, Admin admin) {
        this.admin = admin;
        GROUPS.forEach((group, protocol) -> {
            members.add(new GroupMember(cluster.connection(), topic, group, protocol));
            members.add(new GroupMember(cluster.connection(), topic, group, protocol));
        });
    }

    /** Checks that no committed offset has gone back since the last call. */
    void checkCommits() {
        for (String group : GROUPS.keySet()) {
            Map<TopicPartition, Long> before = committed.getOrDefault(group, Map.of());
            Map<TopicPartition, Long> now = offsets(group);
            before.forEach((partition, offset) -> assertThat(now.getOrDefault(partition, 0L))
                    .as(group + " at " + partition)
                    .isGreaterThanOrEqualTo(offset));
            committed.put(group, now);
        }
    }

    /** Asks until there is an answer, since the coordinator may be moving. */
    private Map<TopicPartition, Long> offsets(String group) {
        Map<TopicPartition, OffsetAndMetadata> found = new HashMap<>();
        Await.until(CAUGHT_UP_WITHIN, () -> "the offsets of " + group, () -> {
            try {
                found.putAll(admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get());
                return true;
            } catch (ExecutionException | InterruptedException e) {
                return false;
            }
        });
        return found.entrySet().stream()
                .filter(entry -> entry.getValue() != null)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    /** Waits until both groups have committed these ends of the partitions. */
    void awaitNoLag(Map<TopicPartition, Long> ends) {
        for (String group : GROUPS.keySet()) {
            Await.until(
                    CAUGHT_UP_WITHIN,
                    () -> group + " to read to " + ends + "; it is at " + offsets(group),
                    () -> offsets(group).equals(ends));
        }
    }

    /** Ends the members. Throws if a member has failed. */
    @Override
    public void close() throws InterruptedException {
        for (GroupMember member : members) {
            member.close();
        }
    }
}
