package io.ottla.image;

import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.FreePorts;
import java.util.List;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.testcontainers.kafka.KafkaContainer;

/**
 * Runs the tests of Ottla's image with Kafka's own image, for comparison. They are skipped if the container engine does
 * not have Kafka's image yet. Nothing is downloaded.
 */
@Cell(client = "Testcontainers KafkaContainer", target = TargetKind.REFERENCE)
class ReferenceContainerTest extends KafkaImageContract<KafkaContainer> {
    /** The image with the same version as the clients on the class path. */
    static final String IMAGE = "apache/kafka:" + AppInfoParser.getVersion();

    @Override
    KafkaContainer container() {
        KafkaContainer container = new KafkaContainer(IMAGE);
        container.setPortBindings(List.of(FreePorts.pick() + ":9092"));
        return container;
    }

    @Override
    String bootstrapServers(KafkaContainer container) {
        return container.getBootstrapServers();
    }
}
