package io.ottla.broker.data.follow;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Changes the leaders and the replicas of random partitions in a {@link SimulatedCluster}. */
final class ElectionFaults {
    private static final int SLOW_MAX_MS = 600;

    private final SimulatedCluster cluster;
    private final Random random;

    /** A partition, and the replicas that it has at the moment. */
    private record Chosen(String topic, int id, PartitionRegistration now) {}

    ElectionFaults(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.random();
    }

    private Chosen choose() {
        List<Chosen> all = new ArrayList<>();
        for (TopicImage topic : cluster.controller().image().topics().all()) {
            topic.partitions().forEach((id, now) -> all.add(new Chosen(topic.name(), id, now)));
        }
        return all.get(random.nextInt(all.size()));
    }

    /** Makes a random replica of a partition its leader, if the replica is in sync. */
    void elect() {
        Chosen partition = choose();
        elect(partition, random.nextInt(partition.now().replicas().size()));
    }

    private void elect(Chosen partition, int index) {
        List<Integer> replicas = new ArrayList<>(partition.now().replicas().toList());
        Collections.swap(replicas, 0, index);
        cluster.controller().reassign(partition.topic(), partition.id(), replicas);
    }

    /**
     * Lets another replica lead a partition for a moment, and then the old leader again. The old leader may learn of
     * both elections at the same time. It then never becomes a follower, although other replicas may have truncated
     * their logs.
     */
    void electForAMoment() {
        Chosen partition = choose();
        int leader = partition.now().replicas().toList().indexOf(partition.now().leader());
        if (leader >= 0) {
            cluster.running(partition.now().leader()).ifPresent(one -> one.slowMetadata(random.nextInt(SLOW_MAX_MS)));
            elect(partition, (leader + 1) % partition.now().replicas().size());
            cluster.network().later(random.nextInt(SLOW_MAX_MS / 2), () -> elect(partition, leader));
        }
    }

    /** Moves a partition to random brokers. Returns the leader that it had before, or -1 for none. */
    int reassign() {
        Chosen partition = choose();
        List<Integer> all = new ArrayList<>(cluster.brokers());
        Collections.shuffle(all, random);
        cluster.controller()
                .reassign(
                        partition.topic(),
                        partition.id(),
                        List.copyOf(all.subList(0, partition.now().replicas().size())));
        return partition.now().leader();
    }
}
