package io.ottla.broker.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.consumer.state.ConfiguredTimings;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ConfigsImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how the broker's and a group's own configuration are applied to consumer groups. */
class ConfiguredGroupsTest {

    /** Before 4.0, Kafka's default settings named the assignors by their classes. */
    @Test
    void assignorsMayBeNamedByKafkasClasses() {
        BrokerConfigs broker = NodeConfigs.builder()
                .set(
                        "group.consumer.assignors",
                        "org.apache.kafka.coordinator.group.assignor.RangeAssignor,"
                                + "org.apache.kafka.coordinator.group.assignor.UniformAssignor,range")
                .build()
                .configs();
        assertThat(ConfiguredTimings.settings(broker).assignors()).containsExactly("range", "uniform");
    }

    @Test
    void aGroupsStoredSettingIsLimitedByTheBroker() {
        ImageBuilder images = new ImageBuilder(ClusterImage.empty("cluster"));
        images.apply(new ConfigRecord()
                .resourceType(ConfigResource.Type.GROUP.id())
                .resourceName("slow")
                .name("consumer.heartbeat.interval.ms")
                .value("9000"));
        ConfigsImage groups = images.image().configs();
        BrokerConfigs broker = BrokerConfigs.of(Map.of("group.consumer.max.heartbeat.interval.ms", "6000"));

        assertThat(new ConfiguredTimings(broker, groups).apply("slow").heartbeatIntervalMs())
                .isEqualTo(6_000);
        assertThat(new ConfiguredTimings(BrokerConfigs.of(Map.of()), groups)
                        .apply("slow")
                        .heartbeatIntervalMs())
                .isEqualTo(9_000);
    }

    @Test
    void aRepeatedTagOfStreamsGroupsGetsAWarning() {
        String key = "group.streams.rack.aware.assignment.tags";

        assertThat(NodeConfigs.builder().set(key, "zone,zone").build().warnings())
                .singleElement()
                .asString()
                .startsWith(key);
    }
}
