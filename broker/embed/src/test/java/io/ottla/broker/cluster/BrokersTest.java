package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.AddRaftVoterRequest;
import io.ottla.wire.message.AddRaftVoterResponse;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.RemoveRaftVoterRequest;
import io.ottla.wire.message.RemoveRaftVoterResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a client can send requests for the active controller, such as CreateTopics, to each broker. */
@Timeout(300)
@Tag("full")
class BrokersTest {
    private static final int VERSION = 7;

    @TempDir
    private Path folder;

    private static ErrorCode createTopic(ClusterNode node, String name) throws IOException {
        return createTopic(node, name, (short) 1);
    }

    private static ErrorCode createTopic(ClusterNode node, String name, short replicas) throws IOException {
        CreateTopicsRequest request = new CreateTopicsRequest()
                .timeoutMs(60_000)
                .topics(List.of(new CreatableTopic().name(name).numPartitions(3).replicationFactor(replicas)));
        return ErrorCode.forCode(node.askBroker(ApiKey.CREATE_TOPICS, VERSION, request, CreateTopicsResponse::read)
                .topics()
                .getFirst()
                .errorCode());
    }

    @ParameterizedTest
    @EnumSource
    void topicsCanBeCreatedAtEachNode(ThreeNodes.Voters voters) throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(folder)) {
            cluster.start(voters, "broker,controller", "PLAINTEXT://127.0.0.1:0");
            for (ClusterNode node : cluster.nodes) {
                assertThat(createTopic(node, "made-by-" + node.id)).isEqualTo(ErrorCode.NONE);
            }
            cluster.stop(cluster.waitForLeader());
            for (ClusterNode node : cluster.nodes) {
                assertThat(createTopic(node, "made-later-by-" + node.id)).isEqualTo(ErrorCode.NONE);
            }
        }
    }

    @Test
    void aBrokerWithoutAVoteJoins() throws Exception {
        try (ThreeNodes controllers = new ThreeNodes(folder)) {
            controllers.start(ThreeNodes.Voters.DYNAMIC, "controller", "");
            try (ClusterNode broker = controllers.join(4, folder.resolve("node-4"))) {
                assertThat(createTopic(broker, "numbers")).isEqualTo(ErrorCode.NONE);
                controllers.stop(controllers.waitForLeader());
                assertThat(createTopic(broker, "letters")).isEqualTo(ErrorCode.NONE);
            }
        }
    }

    /** The single node is broker and controller, as in Kafka's example file {@code server.properties}. */
    @ParameterizedTest
    @EnumSource
    void aBrokerJoinsASingleNode(ThreeNodes.Voters voters) throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(folder)) {
            cluster.keepOne();
            cluster.start(voters, "broker,controller", "PLAINTEXT://127.0.0.1:0");
            try (ClusterNode broker = cluster.join(4, folder.resolve("node-4"))) {
                assertThat(createTopic(broker, "numbers")).isEqualTo(ErrorCode.NONE);
            }
        }
    }

    @Test
    void votersAreChangedThroughABroker() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(folder)) {
            cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "PLAINTEXT://127.0.0.1:0");
            Uuid directory = new Uuid(3, 3);
            RemoveRaftVoterRequest remove =
                    new RemoveRaftVoterRequest().clusterId(null).voterId(3).voterDirectoryId(directory);
            AddRaftVoterRequest add = new AddRaftVoterRequest()
                    .clusterId(null)
                    .timeoutMs(60_000)
                    .voterId(3)
                    .voterDirectoryId(directory)
                    .listeners(List.of(new AddRaftVoterRequest.Listener()
                            .name("CONTROLLER")
                            .host("127.0.0.1")
                            .port(cluster.nodes.getLast().controllerPort)));
            for (ClusterNode node : cluster.nodes) {
                waitUntilDone(() -> node.askBroker(ApiKey.REMOVE_RAFT_VOTER, 0, remove, RemoveRaftVoterResponse::read)
                        .errorCode());
                waitUntilDone(() -> node.askBroker(ApiKey.ADD_RAFT_VOTER, 0, add, AddRaftVoterResponse::read)
                        .errorCode());
            }
        }
    }

    /**
     * Repeats a change of the voters until it succeeds. For example, a voter cannot be added before it has copied the
     * metadata log.
     */
    private static void waitUntilDone(Callable<Short> change) {
        Await.until(() -> change.call() == ErrorCode.NONE.code());
    }

    @Test
    void aTopicHasAtMostOneReplicaOnEachBroker() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(folder)) {
            cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "PLAINTEXT://127.0.0.1:0");
            ClusterNode any = cluster.nodes.getFirst();
            assertThat(createTopic(any, "copied", (short) 3)).isEqualTo(ErrorCode.NONE);
            assertThat(createTopic(any, "too-many", (short) 4)).isEqualTo(ErrorCode.INVALID_REPLICATION_FACTOR);
        }
    }
}
