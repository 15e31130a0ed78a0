package io.ottla.broker.coordinator.guard.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ottla.broker.api.discovery.ApiVersionsHandler;
import io.ottla.broker.api.discovery.Features;
import io.ottla.broker.api.discovery.TestCluster;
import io.ottla.broker.api.transaction.WriteTxnMarkersHandler;
import io.ottla.broker.coordinator.transaction.MarkerWriter;
import io.ottla.broker.coordinator.transaction.MarkerWriter.Marker;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.DispatchServer;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.Peers;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord.BrokerEndpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The markers of a transaction go to the brokers that lead its partitions. */
@Timeout(120)
class RemoteMarkersTest {
    private static final String LISTENER = "PLAINTEXT";
    private static final int SELF = 1;
    private static final Marker MARKER = new Marker(7, (short) 3, true, 5, (short) 2);

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Peers peers = new Peers(loops.next(), PeerSettings.defaults("broker-1"), new Random(1));
    private final List<DispatchServer> servers = new ArrayList<>();

    /** Notes the markers that reach one broker, and answers each with {@code error}. */
    private record Broker(ErrorCode error, Map<TopicPartition, Marker> written) implements MarkerWriter {
        static Broker answering(ErrorCode error) {
            return new Broker(error, new ConcurrentHashMap<>());
        }

        @Override
        public void write(Marker marker, Collection<TopicPartition> partitions, Answer answer) {
            partitions.forEach(partition -> {
                written.put(partition, marker);
                answer.written(partition, error);
            });
        }
    }

    @AfterEach
    void stop() throws Exception {
        peers.close();
        servers.forEach(DispatchServer::close);
        loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
    }

    private int serve(List<ApiHandler<?, ?>> handlers) throws IOException {
        return serve(2, handlers);
    }

    private int serve(int nodeId, List<ApiHandler<?, ?>> handlers) throws IOException {
        List<ApiHandler<?, ?>> all = new ArrayList<>(handlers);
        all.add(new ApiVersionsHandler(
                handlers,
                new ApiVersionsHandler.Node(TestCluster.CLUSTER_ID, nodeId),
                () -> new Features(new TreeMap<>(), new TreeMap<>(), -1)));
        servers.add(new DispatchServer(all));
        return servers.getLast().port();
    }

    /** A cluster in which broker 1 leads the topic "here", and broker 2 the topic "there". */
    private static ClusterImage cluster(int port) {
        return new TestCluster()
                .broker(SELF, false, LISTENER)
                .apply(new RegisterBrokerRecord()
                        .brokerId(2)
                        .brokerEpoch(2)
                        .fenced(false)
                        .endPoints(List.of(new BrokerEndpoint()
                                .name(LISTENER)
                                .host("127.0.0.1")
                                .port(port))))
                .topic("here", 1, List.of(SELF))
                .topic("there", 2, List.of(2))
                .image();
    }

    private Map<TopicPartition, ErrorCode> write(MarkerWriter own, int port, TopicPartition... targets)
            throws InterruptedException {
        ClusterImage image = cluster(port);
        Map<TopicPartition, ErrorCode> answers = new ConcurrentHashMap<>();
        CountDownLatch left = new CountDownLatch(targets.length);
        // Markers have connections of their own. The connections for other requests are closed, so a marker that is
        // sent over one of them fails.
        Peers forOtherRequests = new Peers(loops.next(), PeerSettings.defaults("broker-1"), new Random(1));
        forOtherRequests.close();
        new RemoteMarkers(own, new OtherBrokers(SELF, LISTENER, () -> image, peers, forOtherRequests, 60_000))
                .write(MARKER, List.of(targets), (partition, error) -> {
                    answers.put(partition, error);
                    left.countDown();
                });
        left.await();
        return answers;
    }

    @Test
    void eachLeaderGetsTheMarkersOfItsPartitions() throws Exception {
        Broker own = Broker.answering(ErrorCode.NONE);
        Broker other = Broker.answering(ErrorCode.NOT_ENOUGH_REPLICAS);
        int port = serve(List.of(new WriteTxnMarkersHandler(other)));
        TopicPartition here = new TopicPartition("here", 0);
        TopicPartition there = new TopicPartition("there", 1);

        assertThat(write(own, port, here, there))
                .isEqualTo(Map.of(here, ErrorCode.NONE, there, ErrorCode.NOT_ENOUGH_REPLICAS));
        assertThat(own.written()).isEqualTo(Map.of(here, MARKER));
        assertThat(other.written()).isEqualTo(Map.of(there, MARKER));
    }

    /** After NOT_LEADER_OR_FOLLOWER, the coordinator tries again. */
    @Test
    void aFailedMarkerRequestIsAnsweredWithNotLeaderOrFollower() throws Exception {
        TopicPartition there = new TopicPartition("there", 0);
        assertThat(write(Broker.answering(ErrorCode.NONE), serve(List.of()), there))
                .isEqualTo(Map.of(there, ErrorCode.NOT_LEADER_OR_FOLLOWER));
    }

    @Test
    void anotherBrokerAtTheLeadersAddressGetsNoMarker() throws Exception {
        Broker stranger = Broker.answering(ErrorCode.NONE);
        int port = serve(3, List.of(new WriteTxnMarkersHandler(stranger)));
        TopicPartition there = new TopicPartition("there", 0);

        assertThat(write(Broker.answering(ErrorCode.NONE), port, there))
                .isEqualTo(Map.of(there, ErrorCode.NOT_LEADER_OR_FOLLOWER));
        assertThat(stranger.written()).isEmpty();
    }
}
