package io.ottla.broker.control.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ottla.broker.control.quorum.ControllerNode;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.Peers;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.AllocateProducerIds;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.CreateTopics.NewTopic;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.Reach;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.decide.partition.AlterPartition;
import io.ottla.controller.decide.partition.AssignReplicasToDirs;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.CreateTopicsResponse.CreatableTopicResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests requests to the active controller that arrive at another node. Three controllers with disks and sockets form
 * the quorum.
 */
@Timeout(300)
@Tag("full")
class ControllerLinkTest {
    private static final long POLL_MS = 20;
    private static final int BROKER = 7;

    /** How long the client still waits for an answer after the request's own time limit. */
    private static final int PATIENCE_MS = 40_000;

    @TempDir
    private Path folder;

    private final List<ControllerNode> nodes = new ArrayList<>();
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

    @BeforeEach
    void start() throws Exception {
        for (int id = 1; id <= 3; id++) {
            nodes.add(new ControllerNode(id, folder.resolve("node-" + id)));
        }
        for (ControllerNode node : nodes) {
            node.start(nodes);
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (ControllerNode node : nodes) {
            node.close();
        }
        loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
    }

    private ControllerNode waitForLeader() throws InterruptedException {
        while (nodes.stream().noneMatch(ControllerNode::leads)) {
            Thread.sleep(POLL_MS);
        }
        return nodes.stream().filter(ControllerNode::leads).findFirst().orElseThrow();
    }

    private ControllerNode otherThan(ControllerNode leader) {
        return nodes.stream().filter(node -> node != leader).findFirst().orElseThrow();
    }

    /** Registers a broker that accepts replicas. Returns its epoch. */
    private static long addBroker(ControllerNode through) throws Exception {
        Result<Long> registered = new Result<>();
        through.link.register(
                new RegisterBroker(
                        BROKER,
                        through.controller.image().clusterId(),
                        new Uuid(5, 5),
                        List.of(new ListenerEndpoint("PLAINTEXT", "localhost", 9092, (short) 0)),
                        FeaturePolicy.CURRENT.supported(),
                        Optional.empty(),
                        List.of(new Uuid(6, 6)),
                        OptionalLong.empty()),
                registered);
        long epoch = registered.get();
        Result<BrokerHeartbeat.Reply> heard = new Result<>();
        through.link.heartbeat(
                new BrokerHeartbeat(
                        BROKER, epoch, Long.MAX_VALUE, false, false, List.of(), Optional.of(List.of()), Reach.UNTOLD),
                heard);
        assertThat(heard.get()).isEqualTo(new BrokerHeartbeat.Reply(true, false, false, false));
        return epoch;
    }

    private CreatableTopicResult createTopic(ControllerNode at, String name, int timeoutMs) throws Exception {
        CompletableFuture<Outcome<CreateTopicsResponse>> outcome = new CompletableFuture<>();
        try (Peers client = new Peers(loops.next(), PeerSettings.defaults("client"), new Random(1))) {
            client.call(
                    new PeerAddress("127.0.0.1", at.port()),
                    new PeerCall<>(
                            ApiKey.CREATE_TOPICS,
                            ApiKey.CREATE_TOPICS.versions(),
                            version -> new CreateTopicsRequest()
                                    .topics(List.of(new CreatableTopic()
                                            .name(name)
                                            .numPartitions(1)
                                            .replicationFactor((short) 1)))
                                    .timeoutMs(timeoutMs),
                            CreateTopicsResponse::read,
                            timeoutMs + PATIENCE_MS),
                    outcome::complete);
            return ((Outcome.Answered<CreateTopicsResponse>) outcome.get())
                    .response()
                    .topics()
                    .getFirst();
        }
    }

    @Test
    void aClientCreatesATopicAtANodeWhoseLeaderHasJustDied() throws Exception {
        ControllerNode leader = waitForLeader();
        ControllerNode follower = otherThan(leader);
        addBroker(follower);
        assertThat(createTopic(follower, "before", 60_000).errorCode()).isEqualTo(ErrorCode.NONE.code());

        nodes.remove(leader);
        leader.close();
        CreatableTopicResult after = createTopic(follower, "after", 60_000);

        assertThat(after.errorCode()).isEqualTo(ErrorCode.NONE.code());
        assertThat(after.numPartitions()).isEqualTo(1);
        assertThat(waitForLeader().controller.image().topics().topic("after").id())
                .isEqualTo(after.topicId());
    }

    /** A follower learns of a commit after the leader has replied. So each attempt is a race. */
    @Test
    void aNodeKnowsANewTopicBeforeItReportsTheCreation() throws Exception {
        ControllerNode follower = otherThan(waitForLeader());
        addBroker(follower);

        for (int attempt = 0; attempt < 50; attempt++) {
            var topic = new NewTopic("used-" + attempt, 1, (short) 1, List.of(), Map.of());
            Result<List<CreateTopics.Outcome>> created = new Result<>();
            follower.link.createTopics(new CreateTopics(List.of(topic), false), created);
            created.get();
            assertThat(follower.controller.image().topics().topic(topic.name())).isNotNull();

            createTopic(follower, "requested-" + attempt, 60_000);
            assertThat(follower.controller.image().topics().topic("requested-" + attempt))
                    .isNotNull();
        }
    }

    @Test
    void aBrokerKeepsItsEpochAtTheNextLeader() throws Exception {
        ControllerNode leader = waitForLeader();
        ControllerNode follower = otherThan(leader);
        long epoch = addBroker(follower);

        nodes.remove(leader);
        leader.close();

        assertThat(addBroker(follower)).isEqualTo(epoch);
    }

    @Test
    void aCommandGoesToTheNextLeaderIfTheControllerFailsOverIt() throws Exception {
        ControllerNode leader = waitForLeader();
        CompletableFuture<Void> listening = new CompletableFuture<>();
        leader.controller.addListener((before, after, delta) -> {
            listening.complete(null);
            if (after.nodes().broker(BROKER) != null) {
                throw new IllegalStateException("the test ends this controller");
            }
        });
        listening.get();

        assertThat(addBroker(otherThan(leader))).isPositive();
    }

    @Test
    void aRequestTimesOutWhileThereIsNoActiveController() throws Exception {
        waitForLeader();
        while (nodes.size() > 1) {
            nodes.removeLast().close();
        }
        assertThat(createTopic(nodes.getFirst(), "late", 500).errorCode())
                .isEqualTo(ErrorCode.REQUEST_TIMED_OUT.code());
    }

    @Test
    void aBrokerGetsProducerIdsAndTopicsFromAnyNode() throws Exception {
        ControllerNode leader = waitForLeader();
        long epoch = addBroker(otherThan(leader));

        Result<AllocateProducerIds.Block> first = new Result<>();
        otherThan(leader).link.allocateProducerIds(new AllocateProducerIds(BROKER, epoch), first);
        AllocateProducerIds.Block block = first.get();
        Result<AllocateProducerIds.Block> second = new Result<>();
        leader.link.allocateProducerIds(new AllocateProducerIds(BROKER, epoch), second);
        assertThat(second.get().first()).isGreaterThanOrEqualTo(block.first() + block.count());

        NewTopic topic = new NewTopic("new", CreateTopics.DEFAULT, (short) CreateTopics.DEFAULT, List.of(), Map.of());
        Result<List<CreateTopics.Outcome>> created = new Result<>();
        otherThan(leader).link.createTopics(new CreateTopics(List.of(topic), false), created);
        assertThat(created.get().getFirst()).isInstanceOf(CreateTopics.Created.class);
    }

    @Test
    void aLeaderReportsItsReplicasThroughAnyNode() throws Exception {
        ControllerNode leader = waitForLeader();
        ControllerNode follower = otherThan(leader);
        long epoch = addBroker(follower);
        Uuid topic = createTopic(follower, "held", 60_000).topicId();

        for (ControllerNode node : List.of(leader, follower)) {
            Result<List<AlterPartition.Outcome>> altered = new Result<>();
            node.link.alterPartition(
                    new AlterPartition(BROKER, epoch, List.of(inSync(new Uuid(4, 4), epoch), inSync(topic, epoch))),
                    altered);
            assertThat(altered.get())
                    .containsExactly(
                            new AlterPartition.Refused(ErrorCode.UNKNOWN_TOPIC_ID),
                            new AlterPartition.Altered(
                                    BROKER, 0, ReplicaList.of(BROKER), LeaderRecoveryState.RECOVERED, 0));

            Result<List<ErrorCode>> assigned = new Result<>();
            Uuid directory = new Uuid(6, 6);
            node.link.assignReplicasToDirs(
                    new AssignReplicasToDirs(
                            BROKER,
                            epoch,
                            List.of(new Assignment(directory, topic, 0), new Assignment(directory, topic, 7))),
                    assigned);
            assertThat(assigned.get()).containsExactly(ErrorCode.NONE, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
    }

    private static AlterPartition.Proposal inSync(Uuid topic, long brokerEpoch) {
        List<AlterPartition.Member> isr = List.of(new AlterPartition.Member(BROKER, brokerEpoch));
        return new AlterPartition.Proposal(topic, 0, 0, 0, isr, LeaderRecoveryState.RECOVERED, List.of());
    }

    @Test
    void allControllersRegisterWithTheActiveOne() throws Exception {
        ControllerNode leader = waitForLeader();
        while (leader.controller.image().nodes().controllers().size() < nodes.size()) {
            Thread.sleep(POLL_MS);
        }
        assertThat(leader.controller.image().nodes().controllers().values())
                .extracting(ControllerRegistration::id)
                .containsExactly(1, 2, 3);
    }

    /** Waits for the reply to a command. */
    private static final class Result<R> implements CommandReply<R> {
        private final CompletableFuture<R> reply = new CompletableFuture<>();

        @Override
        public void done(R result) {
            reply.complete(result);
        }

        @Override
        public void refused(ApiError error) {
            reply.completeExceptionally(new AssertionError(error));
        }

        R get() throws Exception {
            return reply.get();
        }
    }
}
