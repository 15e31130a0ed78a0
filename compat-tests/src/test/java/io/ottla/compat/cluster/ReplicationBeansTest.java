package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The MBeans of three nodes, while a follower stops and returns. */
@Tag("long")
class ReplicationBeansTest {
    private static final String PARTITION = ",topic=counted.load,partition=0";
    private static final long BYTES = 10 * CountedLoad.BATCH_BYTES;

    private final RemoteBeans leader = new RemoteBeans();
    private final RemoteBeans follower = new RemoteBeans();
    private final RemoteBeans returning = new RemoteBeans();
    private final List<RemoteBeans> all = List.of(leader, follower, returning);

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void beansFollowTheReplicas(TargetKind kind, @TempDir Path folder) throws Exception {
        try (ProcessCluster cluster = Clusters.ofThree(folder)
                        .kind(kind)
                        .configure(this::withBeans)
                        .start();
                Admin admin = cluster.admin()) {
            CountedLoad.create(admin, List.of(1, 2, 3));
            CountedLoad.write(cluster.node(1), 10);
            checkCopies();
            checkQuorum(cluster.idOfActiveController());

            cluster.node(3).stop();
            checkInSync(2);
            follower.await("name=FencedBrokerCount", "Value", 1);
            CountedLoad.write(cluster.node(1), 10);

            cluster.node(3).start();
            checkInSync(3);
            returning.await("name=ReplicationBytesInPerSec", "Count", BYTES);
            returning.await("name=MaxLag,clientId=Replica", "Value", 0L);
            // Kafka counts a change only if its leader has asked for it, and gets the answer before the metadata.
            if (kind == TargetKind.OTTLA) {
                leader.await("name=IsrShrinksPerSec", "Count", 1L);
                leader.await("name=IsrExpandsPerSec", "Count", 1L);
            }
        }
    }

    private TargetSettings withBeans(TargetSettings node) {
        return all.get(node.nodeId() - 1).openedBy(node).with("min.insync.replicas", "2");
    }

    private void checkCopies() {
        leader.await("name=ReplicationBytesOutPerSec", "Count", 2 * BYTES);
        leader.await("name=BytesOutPerSec", "Count", 0L);
        leader.await("name=ReplicasCount" + PARTITION, "Value", 3);
        assertThat((long) leader.values("TotalTimeMs,request=FetchFollower", "Count")
                        .getFirst())
                .isGreaterThan(10);
        follower.await("name=ReplicationBytesInPerSec", "Count", BYTES);
        follower.await("name=BytesInPerSec", "Count", 0L);
        follower.await("name=Size" + PARTITION, "Value", BYTES);
        follower.await("name=ReplicasCount" + PARTITION, "Value", 0);
        follower.await("name=PartitionCount", "Value", 1);
        follower.await("name=LeaderCount", "Value", 0);
    }

    private void checkQuorum(int active) {
        for (int id = 1; id <= all.size(); id++) {
            RemoteBeans node = all.get(id - 1);
            node.await("name=ActiveControllerCount", "Value", id == active ? 1 : 0);
            node.await("name=GlobalPartitionCount", "Value", 1);
            node.await("raft-metrics", "current-state", id == active ? "leader" : "follower");
            node.await("raft-metrics", "current-leader", active);
            assertThat((double) node.values("raft-metrics", id == active ? "append-records-rate" : "fetch-records-rate")
                            .getFirst())
                    .isPositive();
            long committed =
                    (long) node.values("raft-metrics", "high-watermark").getFirst();
            assertThat(committed).isBetween(1L, (long)
                    node.values("raft-metrics", "log-end-offset").getFirst());
        }
    }

    private void checkInSync(int replicas) {
        int missing = 3 - replicas;
        leader.await("name=InSyncReplicasCount" + PARTITION, "Value", replicas);
        leader.await("name=UnderReplicatedPartitions", "Value", missing);
        leader.await("name=UnderReplicated" + PARTITION, "Value", missing);
        leader.await("name=AtMinIsr" + PARTITION, "Value", missing);
        leader.await("name=UnderMinIsr" + PARTITION, "Value", 0);
    }
}
