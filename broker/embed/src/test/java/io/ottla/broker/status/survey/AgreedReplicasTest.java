package io.ottla.broker.status.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.ClusterState.Topic;
import io.ottla.broker.status.survey.AgreedReplicas.Position;
import io.ottla.storage.TopicPartition;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A stop does not rely on the word of one broker. Two single nodes stand for brokers whose metadata differs. */
@Tag("full")
@Timeout(120)
class AgreedReplicasTest {
    private static final int TIMEOUT_MS = 30_000;
    private static final String CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qg";

    private static BrokerConnection connect(PeerAddress address) throws IOException {
        return BrokerConnection.plain(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MS);
    }

    private static Ottla start(int id) {
        return Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .newClusterId(CLUSTER_ID)
                .set("node.id", Integer.toString(id))
                .build());
    }

    private static Entry.Member withTopic(int id, Ottla node) throws IOException {
        Endpoint at = node.endpoints().getFirst();
        PeerAddress address = new PeerAddress(at.host(), at.port());
        try (BrokerConnection broker = connect(address)) {
            Topics.create(broker, new Topics.NewTopic("t", 1, 1, Map.of()).request(TIMEOUT_MS));
            Await.until(() -> Topics.one(broker, "t").isOk());
        }
        return new Entry.Member(id, address, false, Optional.empty());
    }

    /** Makes a node's metadata log longer. */
    private static void addPartitions(Entry.Member node, int count) throws IOException {
        try (BrokerConnection broker = connect(node.address())) {
            Topics.create(broker, new Topics.NewTopic("u", count, 1, Map.of()).request(TIMEOUT_MS));
            Await.until(() -> Topics.one(broker, "u").isOk());
        }
    }

    private static List<Integer> inSync(Entry.Member... members) throws Exception {
        Entry entry = new Entry(members[0].address(), CLUSTER_ID, List.of(members));
        return new Survey(AgreedReplicasTest::connect, entry, Survey.Purpose.STOP, ClientClock.REAL)
                .take()
                .partitions()
                .findFirst()
                .orElseThrow()
                .inSync();
    }

    @Test
    void aReplicaCountsOnlyIfTheBrokerWithTheNewestMetadataNamesIt() throws Exception {
        try (Ottla first = start(1);
                Ottla second = start(2)) {
            Entry.Member asked = withTopic(1, first);

            assertThat(inSync(asked)).containsExactly(1);
            Entry.Member other = withTopic(2, second);

            addPartitions(other, 20);
            assertThat(inSync(asked, other)).isEmpty();

            addPartitions(asked, 40);
            assertThat(inSync(asked, other)).containsExactly(1);
        }
    }

    /** Each list of all topics takes a connection of its own. */
    @Test
    void oneOfAHundredBrokersListsAllTopicsUnlessItFailsOrOthersTellNoOffset() throws Exception {
        try (Ottla node = start(1)) {
            Entry.Member live = withTopic(1, node);
            var dead = new Entry.Member(2, new PeerAddress("dead", 1), false, Optional.empty());
            List<PeerAddress> asked = new ArrayList<>();
            AgreedReplicas agreed = new AgreedReplicas(address -> {
                asked.add(address);
                if (address.equals(dead.address())) {
                    throw new ConnectException();
                }
                return connect(address);
            });
            var both = List.of(1, 2);
            var own = new Partition(new TopicPartition("unlisted", 0), 1, both, both, List.of(), List.of(), 1);
            List<Topic> topics = List.of(new Topic("unlisted", false, false, List.of(own)));
            List<Position> positions = new ArrayList<>(Collections.nCopies(100, agreed.positionOf(live)));
            asked.clear();

            assertThat(agreed.of(topics, positions)).isEqualTo(topics);
            assertThat(asked).hasSize(1);

            asked.clear();
            positions.add(new Position(dead, OptionalLong.of(Long.MAX_VALUE)));
            positions.add(new Position(live, OptionalLong.of(-1)));
            assertThat(agreed.of(topics, positions).getFirst().partitions())
                    .containsExactly(own.withInSync(List.of(1)));
            assertThat(asked).containsExactly(dead.address(), live.address(), live.address());
        }
    }
}
