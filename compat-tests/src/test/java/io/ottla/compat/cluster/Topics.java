package io.ottla.compat.cluster;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;

/** Creates topics in a cluster whose nodes may fail or lag. */
final class Topics {
    private static final Duration CAUGHT_UP_WITHIN = Duration.ofMinutes(2);

    private Topics() {}

    /** Creates a new topic. Its partitions may be without leaders for a moment. */
    static void create(Admin admin, NewTopic topic) {
        try {
            Clients.ask(() -> admin.createTopics(List.of(topic)).all());
        } catch (TopicExistsException e) {
            // Created by an attempt that got no response.
        }
    }

    /** Waits until all nodes know these topics. A node that has just started may lag behind the leader for a moment. */
    static void awaitKnown(ProcessCluster cluster, List<String> names) {
        for (Target node : cluster.nodes()) {
            try (Admin admin = Admin.create(cluster.security().client(node.bootstrap()))) {
                Await.until(
                        CAUGHT_UP_WITHIN,
                        () -> names.size() + " topics at " + node.bootstrap(),
                        () -> Clients.ask(() -> admin.listTopics().names()).containsAll(names));
            }
        }
    }
}
