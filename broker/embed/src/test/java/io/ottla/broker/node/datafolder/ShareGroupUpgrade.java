package io.ottla.broker.node.datafolder;

import static io.ottla.broker.node.datafolder.SmallCluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** For tests of stored folders from before share groups. The timeout of the test ends all waits. */
final class ShareGroupUpgrade {
    private static final String FEATURE = "share.version";
    private static final String NAME = "jobs";

    private ShareGroupUpgrade() {}

    /** Sends the request of {@code kafka-features upgrade}, and lets a worker take a record from each partition. */
    static void assertTurnsShareGroupsOn(String address) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address));
                Producer<String, String> producer = SmallCluster.producer(address, Map.of())) {
            assertThat(get(admin.describeFeatures().featureMetadata()).finalizedFeatures())
                    .doesNotContainKeys(FEATURE, "streams.version");
            var upgrade = new FeatureUpdate((short) 2, FeatureUpdate.UpgradeType.UPGRADE);
            get(admin.updateFeatures(Map.of(FEATURE, upgrade), new UpdateFeaturesOptions())
                    .all());
            var earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            get(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, NAME), List.of(earliest)))
                    .all());
            // A broker that has these records knows their topic, and so the earlier changes too.
            get(admin.createTopics(List.of(new NewTopic(NAME, Optional.of(3), Optional.empty())))
                    .all());
            for (int partition = 0; partition < 3; partition++) {
                var unused = producer.send(new ProducerRecord<>(NAME, partition, null, "job " + partition));
            }
        }
        assertThat(take(address, 3)).containsExactlyInAnyOrder("job 0", "job 1", "job 2");
    }

    private static List<String> take(String address, int count) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address, "group.id", NAME, "fetch.max.wait.ms", 20);
        List<String> taken = new ArrayList<>();
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(NAME));
            while (taken.size() < count) {
                worker.poll(Duration.ofMillis(50)).forEach(record -> taken.add(record.value()));
                assertThat(worker.commitSync().values()).allMatch(Optional::isEmpty);
            }
        }
        return taken;
    }
}
