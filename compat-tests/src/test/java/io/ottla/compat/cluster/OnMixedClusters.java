package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Base of the tests with brokers of Ottla and of Kafka in one cluster. {@code -Dcompat.targets} selects the
 * kinds of controller, and each kind has a cluster. All tests share these clusters, so each uses its own topics, and
 * leaves all nodes running.
 */
@ParameterizedClass(name = "{0}", autoCloseArguments = false)
@ArgumentsSource(MixedClusters.class)
abstract class OnMixedClusters {
    /** The id of a broker that is Kafka in both clusters. */
    static final int KAFKA = 2;

    /** The id of a broker that is Ottla in both clusters. */
    static final int OTTLA = 3;

    private static final AtomicInteger COUNTER = new AtomicInteger();

    @Parameter
    ProcessCluster cluster;

    Admin admin;
    Replicas replicas;

    @BeforeEach
    void connect() {
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
        replicas = new Replicas(admin, cluster.nodes());
    }

    @AfterEach
    void kafkaLogsNoUnusualErrors() throws IOException {
        admin.close();
        assertThat(KafkaErrors.in(cluster.nodes())).isEmpty();
    }

    static int otherThan(int broker) {
        return KAFKA + OTTLA - broker;
    }

    Target node(int id) {
        return cluster.node(id);
    }

    /**
     * Creates a topic of a new name, and returns the name.
     *
     * @param brokers the ids of the brokers with a replica, by partition; the first one is the preferred leader
     */
    String createTopic(Map<Integer, List<Integer>> brokers, Map<String, String> configs)
            throws ExecutionException, InterruptedException {
        String topic = "topic-" + COUNTER.incrementAndGet();
        admin.createTopics(List.of(new NewTopic(topic, brokers).configs(configs)))
                .all()
                .get();
        return topic;
    }
}
