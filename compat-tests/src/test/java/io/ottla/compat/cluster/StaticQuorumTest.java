package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.TemporaryFolder;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ControllerIdNotRegisteredException;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.VoterNotFoundException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the steps of docs/cluster.md and docs/recovery.md with {@code controller.quorum.voters}. */
@Tag("long")
class StaticQuorumTest {
    private static final Duration DONE_WITHIN = Duration.ofSeconds(90);
    private static final String TOPIC = "kept";

    @TempDir
    private Path folder;

    @Test
    void aLostFolderIsReplacedAndTheVotersBecomeDynamic() throws Exception {
        try (ProcessCluster cluster =
                        Clusters.ofThree(folder).quorum(Quorum.STATIC).start();
                Admin admin = cluster.admin()) {
            Topics.create(admin, new NewTopic(TOPIC, 1, (short) 3));
            Map<Integer, List<Long>> acknowledged;
            try (NumberedRecords records = new NumberedRecords(cluster, TOPIC, 1)) {
                records.awaitMore(0, 10);
                acknowledged = records.end();
            }

            replaceFolder(cluster, admin, cluster.idOfActiveController());
            new Replicas(admin, cluster.nodes()).awaitEqualLogs(new TopicPartition(TOPIC, 0));
            upgrade(admin);
            removeActiveController(cluster, admin);

            new NumberedLog(cluster, TOPIC, 1).check(acknowledged);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"OTTLA", "REFERENCE"})
    void votersOfOttlaAndKafkaBecomeDynamic(TargetKind leading) throws Exception {
        TargetKind other = leading == TargetKind.OTTLA ? TargetKind.REFERENCE : TargetKind.OTTLA;
        try (ProcessCluster cluster = Clusters.ofThree(folder)
                        .kinds(List.of(leading, leading, other))
                        .quorum(Quorum.STATIC)
                        .start();
                Admin admin = cluster.admin()) {
            if (cluster.idOfActiveController() == 3) {
                cluster.node(3).stop();
                awaitOthersCaughtUp(admin, 3);
                cluster.node(3).start();
            }

            upgrade(admin);
            assertThat(KafkaErrors.in(cluster.nodes())).isEmpty();
            removeActiveController(cluster, admin);

            // The two voters that remain are of both kinds, and a commit needs both.
            Topics.create(admin, new NewTopic(TOPIC, 1, (short) 2));
        }
    }

    private static void replaceFolder(ProcessCluster cluster, Admin admin, int id) {
        Target lost = cluster.node(id);
        lost.kill();
        TemporaryFolder.delete(lost.dataFolder());
        String clusterId = Clients.ask(() -> admin.describeCluster().clusterId());
        Founding.BY_OTTLA.format(lost.settings().formatFile(), clusterId, List.of("--ignore-formatted"));
        lost.start();
    }

    private static void awaitOthersCaughtUp(Admin admin, int stoppedId) {
        Await.until(DONE_WITHIN, () -> "voters without a lag in " + quorum(admin), () -> {
            QuorumInfo now = quorum(admin);
            return now.voters().stream()
                    .filter(voter -> voter.replicaId() != stoppedId)
                    .allMatch(voter -> now.highWatermark() > 0 && voter.logEndOffset() == now.highWatermark());
        });
    }

    private static void upgrade(Admin admin) {
        Map<String, FeatureUpdate> level =
                Map.of("kraft.version", new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE));
        Await.until(DONE_WITHIN, () -> "the upgrade of " + quorum(admin), () -> {
            try {
                Clients.ask(() ->
                        admin.updateFeatures(level, new UpdateFeaturesOptions()).all());
                return true;
            } catch (InvalidUpdateVersionException notAllHaveReported) {
                return false;
            }
        });
        assertThat(quorum(admin).voters())
                .extracting(QuorumInfo.ReplicaState::replicaDirectoryId)
                .hasSize(3)
                .doesNotContain(Uuid.ZERO_UUID);
    }

    private static void removeActiveController(ProcessCluster cluster, Admin admin) {
        QuorumInfo before = quorum(admin);
        int id = before.leaderId();
        Uuid directory = before.voters().stream()
                .filter(voter -> voter.replicaId() == id)
                .findFirst()
                .orElseThrow()
                .replicaDirectoryId();
        try {
            Clients.ask(() -> admin.removeRaftVoter(id, directory).all());
        } catch (VoterNotFoundException e) {
            // Removed by an attempt that got no answer.
        }
        cluster.node(id).stop();
        try {
            Clients.ask(() -> admin.unregisterController(id).all());
        } catch (ControllerIdNotRegisteredException e) {
            // Unregistered by an attempt that got no answer.
        }

        assertThat(quorum(admin).voters())
                .extracting(QuorumInfo.ReplicaState::replicaId)
                .hasSize(2)
                .doesNotContain(id);
    }

    private static QuorumInfo quorum(Admin admin) {
        return Clients.ask(() -> admin.describeMetadataQuorum().quorumInfo());
    }
}
