package io.ottla.broker.observe.status.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Topics;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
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
        return new Entry.Member(id, address, false);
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
    void aReplicaCountsOnlyIfEachBrokerNamesIt() throws Exception {
        try (Ottla first = start(1);
                Ottla second = start(2)) {
            Entry.Member asked = withTopic(1, first);

            assertThat(inSync(asked)).containsExactly(1);
            assertThat(inSync(asked, withTopic(2, second))).isEmpty();
        }
    }
}
