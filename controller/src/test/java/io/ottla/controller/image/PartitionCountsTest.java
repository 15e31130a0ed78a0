package io.ottla.controller.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.pcollections.TreePMap;

/** Tests that {@link PartitionCounts} and the {@link PartitionIndex} stay correct while metadata records change the partitions. */
final class PartitionCountsTest {
    private static final int RECORDS = 2000;

    @RepeatedTest(3)
    void theCountsAreThoseOfAllPartitions(RepetitionInfo repetition) {
        long seed = repetition.getCurrentRepetition();
        RandomRecords records = new RandomRecords(new Random(seed), "c");
        int mostLeaders = 0;
        for (int index = 0; index < RECORDS; index++) {
            records.next();
            TopicsImage topics = records.builder().image().topics();
            assertThat(topics.counts()).as("seed %d, record %d", seed, index).isEqualTo(counted(topics));
            checkIndex(topics);
            mostLeaders = Math.max(mostLeaders, topics.counts().led().size());
        }
        assertThat(mostLeaders).isGreaterThan(1);
    }

    private static void checkIndex(TopicsImage topics) {
        Map<Integer, List<TopicPartition>> byBroker = new TreeMap<>();
        List<TopicPartition> displaced = new ArrayList<>();
        for (TopicImage topic : topics.all()) {
            topic.partitions().forEach((id, partition) -> {
                TopicPartition name = new TopicPartition(topic.name(), id);
                Set<Integer> named = new TreeSet<>(partition
                        .replicas()
                        .union(partition.isr())
                        .union(partition.elr())
                        .toList());
                named.forEach(broker -> byBroker.computeIfAbsent(broker, any -> new ArrayList<>())
                        .add(name));
                if (partition.leader() != partition.replicas().get(0)) {
                    displaced.add(name);
                }
            });
        }
        assertThat(topics.index().displaced().all()).isEqualTo(displaced);
        assertThat(topics.index().byBroker().keySet()).isEqualTo(byBroker.keySet());
        byBroker.forEach(
                (broker, names) -> assertThat(topics.index().on(broker).all()).isEqualTo(names));
    }

    private static PartitionCounts counted(TopicsImage topics) {
        Map<Integer, Integer> led = new TreeMap<>();
        Map<Integer, Integer> inSync = new TreeMap<>();
        int leaderless = 0;
        for (TopicImage topic : topics.all()) {
            for (PartitionRegistration partition : topic.partitions().values()) {
                partition.isr().toList().forEach(id -> inSync.merge(id, 1, Integer::sum));
                partition.elr().toList().forEach(id -> inSync.merge(id, 1, Integer::sum));
                if (partition.hasLeader()) {
                    led.merge(partition.leader(), 1, Integer::sum);
                } else {
                    leaderless++;
                }
            }
        }
        return new PartitionCounts(TreePMap.from(led), TreePMap.from(inSync), leaderless);
    }
}
