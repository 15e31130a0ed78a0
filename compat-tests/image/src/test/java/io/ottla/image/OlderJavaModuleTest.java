package io.ottla.image;

import io.ottla.compat.process.TargetKind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/** The deprecated {@code KafkaContainer}, which many projects still use, runs Ottla's image. */
@Cell(client = "Testcontainers containers.KafkaContainer", target = TargetKind.OTTLA, isLong = true)
@SuppressWarnings("deprecation")
class OlderJavaModuleTest {
    @Test
    @DisplayName("in ZooKeeper mode")
    void theDefaultModeServes() {
        assertServes(container(Engine.IMAGE));
    }

    @Test
    @DisplayName("in KRaft mode")
    void kraftModeServes() {
        assertServes(container(Engine.AS_VERSION_8).withKraft());
    }

    private static KafkaContainer container(String image) {
        return new KafkaContainer(DockerImageName.parse(image).asCompatibleSubstituteFor("confluentinc/cp-kafka"));
    }

    private static void assertServes(KafkaContainer container) {
        try (container) {
            KafkaImageContract.start(container);
            Clients.assertServes(container.getBootstrapServers());
        }
    }
}
