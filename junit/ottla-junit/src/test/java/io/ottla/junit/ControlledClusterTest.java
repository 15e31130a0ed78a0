package io.ottla.junit;

import static io.ottla.junit.Traffic.send;
import static io.ottla.junit.Traffic.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.testing.Fault;
import io.ottla.broker.testing.OttlaControl;
import io.ottla.wire.api.ApiKey;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A test takes brokers out of a cluster, and moves its leaders. */
@Tag("full")
@Timeout(180)
@OttlaTest(brokers = 3, topics = "a:1")
class ControlledClusterTest {
    private final OttlaControl kafka;

    ControlledClusterTest(OttlaControl kafka) {
        this.kafka = kafka;
        kafka.reset();
    }

    @Test
    void aProducerOutlivesItsKilledLeader(OttlaCluster cluster, Producer<String, String> producer) throws Exception {
        kafka.topic("a").moveLeader(0, 2);
        assertThat(producer.partitionsFor("a").getFirst().leader().id()).isEqualTo(2);
        send(producer, "a", "k", "before");

        kafka.broker(2).kill();
        assertThatThrownBy(() -> cluster.broker(2)).hasMessageContaining("stopped");
        send(producer, "a", "k", "after");

        kafka.broker(2).restore();
        kafka.topic("a").moveLeader(0, 2);
        assertThat(valuesOf(kafka, "a")).containsExactly("before", "after");
    }

    /** One of the three is also the active controller. */
    @Test
    @Tag("long")
    void eachIsolatedLeaderIsReplaced(@ClientProperties("request.timeout.ms=1000") Producer<String, String> producer)
            throws Exception {
        for (int id = 1; id <= 3; id++) {
            kafka.topic("a").moveLeader(0, id);
            kafka.broker(id).isolate();
            send(producer, "a", "k", "without " + id);
            assertThat(kafka.topic("a").leader(0)).isNotEqualTo(id);
            kafka.broker(id).restore();
        }
        assertThat(valuesOf(kafka, "a")).containsExactly("without 1", "without 2", "without 3");
    }

    @Test
    @Tag("long")
    void aResetBringsBackAClusterWithoutAnyBroker(Producer<String, String> producer) throws Exception {
        send(producer, "a", "k", "before");
        kafka.broker(1).isolate();
        for (int id = 1; id <= 3; id++) {
            kafka.broker(id).kill();
        }
        kafka.reset();
        send(producer, "a", "k", "after");
        assertThat(valuesOf(kafka, "a")).containsExactly("after");
    }

    @Test
    @Tag("long")
    void expiryReachesAllReplicasAndFaultsSpareTheFollowers(Admin admin, Producer<String, String> producer)
            throws Exception {
        Traffic.createCompacted(admin, "table");
        Fault ofConsumers = kafka.on(ApiKey.FETCH).loseAnswer();
        send(producer, "a", "k", "expired");
        send(producer, "table", "k", "old");
        send(producer, "table", "k", "new");
        send(producer, "table", "gone", null);
        kafka.topic("a").expire();
        kafka.topic("table").expire();

        for (int id = 1; id <= 3; id++) {
            kafka.topic("a").moveLeader(0, id);
            kafka.topic("table").moveLeader(0, id);
            assertThat(valuesOf(kafka, "a")).isEmpty();
            assertThat(valuesOf(kafka, "table")).containsExactly("new");
        }
        assertThat(ofConsumers.hits()).isZero();
        ofConsumers.remove();
    }

    @Test
    @Tag("long")
    void aBrokerWithoutAReplicaCanBecomeTheLeader(Admin admin, Producer<String, String> producer) throws Exception {
        admin.createTopics(List.of(new NewTopic("pair", Map.of(0, List.of(1, 2)))))
                .all()
                .get();
        send(producer, "pair", "k", "moved");
        kafka.topic("pair").moveLeader(0, 3);
        assertThat(kafka.topic("pair").leader(0)).isEqualTo(3);
        assertThat(valuesOf(kafka, "pair")).containsExactly("moved");
    }
}
