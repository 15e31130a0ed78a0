package io.ottla.compat.cluster;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.process.ClusterBuilder;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.nio.file.Path;

/** The settings of the clusters that the tests of this package use. */
final class Clusters {
    private Clusters() {}

    /** Three nodes. Ottla's tool formats them, also if they run Kafka. */
    static ClusterBuilder ofThree(Path folder) {
        return ProcessCluster.in(folder)
                .formattedBy(Founding.BY_OTTLA)
                // Several I/O loops, also on a small machine.
                .set("num.network.threads", "2")
                // Another broker must be able to take over the groups.
                .set("offsets.topic.replication.factor", "3");
    }

    /** Three nodes that each have a replica of every partition, and that notice lost group members quickly. */
    static ClusterBuilder replicated(Path folder) {
        return ofThree(folder)
                .configure(TargetSettings::withQuickGroups)
                .replicated()
                .set("offsets.topic.num.partitions", "3");
    }

    /** Starts a {@link #replicated} cluster of the first kind that {@code -Dcompat.targets} selects. */
    static ProcessCluster startReplicated(Path folder) {
        return replicated(folder)
                .kind(OwnTarget.kinds().findFirst().orElseThrow())
                .start();
    }

    /**
     * One node, which is the only voter. Further nodes can {@linkplain ProcessCluster#join join}. No node sets
     * {@code advertised.listeners}.
     *
     * @param controllers how many of the first nodes will be controllers
     */
    static ClusterBuilder growing(Path folder, TargetKind first, int controllers) {
        return ProcessCluster.in(folder)
                .size(1)
                .kind(first)
                .controllers(controllers)
                .quorum(Quorum.STANDALONE)
                .configure(node -> node.without("advertised.listeners"));
    }
}
