package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A partition whose only replica returns on a new disk takes records again, under either kind of controller. */
@Tag("long")
class SoleReplicaTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void leadsOnANewDisk(TargetKind controller) throws Exception {
        try (ProcessCluster cluster = Clusters.growing(folder, controller, 1).start()) {
            Target broker = cluster.join(TargetKind.OTTLA);
            try (Admin admin = Admin.create(cluster.connection())) {
                admin.createTopics(List.of(new NewTopic("alone", Map.of(0, List.of(2)))))
                        .all()
                        .get();
            }
            assertThat(send(cluster)).isZero();

            broker.stop();
            cluster.replaceDisk(2);
            broker.start();

            assertThat(send(cluster)).isZero();
        }
    }

    /** Sends a record, and returns its offset. */
    private static long send(ProcessCluster cluster) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap(), "acks", "all");
        try (Producer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            return producer.send(new ProducerRecord<>("alone", "value")).get().offset();
        }
    }
}
