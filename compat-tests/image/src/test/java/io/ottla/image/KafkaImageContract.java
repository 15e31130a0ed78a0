package io.ottla.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;

/**
 * The features of a Kafka image that users of Testcontainers rely on. Each subclass tests one image with one class of
 * Testcontainers.
 */
abstract class KafkaImageContract<C extends GenericContainer<C>> {
    private static final int RECORDS = 200;

    /** A new container, which is not started yet. It keeps its port when it restarts. */
    abstract C container();

    abstract String bootstrapServers(C container);

    @Test
    @DisplayName("produce and consume")
    void aJavaClientWritesAndReads() throws ExecutionException, InterruptedException {
        try (C container = container()) {
            start(container);
            String address = bootstrapServers(container);
            for (String compression : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
                Clients.produce(address, "topic-" + compression, compression, RECORDS);
                assertThat(Clients.consume(address, "topic-" + compression)).isEqualTo(Clients.values(RECORDS));
            }
        }
    }

    @Test
    @DisplayName("restart on the same data")
    void aRestartKeepsTheRecords() throws ExecutionException, InterruptedException {
        try (C container = container()) {
            start(container);
            Clients.produce(bootstrapServers(container), "kept", "lz4", RECORDS);
            // The stop method of Testcontainers would remove the container and its data.
            container
                    .getDockerClient()
                    .restartContainerCmd(container.getContainerId())
                    .withTimeout(1)
                    .exec();
            assertThat(Clients.consume(bootstrapServers(container), "kept")).isEqualTo(Clients.values(RECORDS));
        }
    }

    @Test
    @DisplayName("settings from KAFKA_ variables")
    void variablesAreSettings() throws ExecutionException, InterruptedException {
        try (C container = container()) {
            container
                    .withEnv("KAFKA_NUM_PARTITIONS", "3")
                    .withEnv("KAFKA_LOG_DIRS", "/var/lib/kafka/data")
                    .withEnv("CLUSTER_ID", "pS0oBHI4QXGr2Za8C8Lb9A");
            start(container);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers(container)))) {
                assertThat(admin.describeCluster().clusterId().get()).isEqualTo("pS0oBHI4QXGr2Za8C8Lb9A");
                assertThat(admin.describeLogDirs(List.of(1))
                                .allDescriptions()
                                .get()
                                .get(1))
                        .containsOnlyKeys("/var/lib/kafka/data");
                ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
                assertThat(admin.describeConfigs(List.of(broker))
                                .all()
                                .get()
                                .get(broker)
                                .get("num.partitions")
                                .value())
                        .isEqualTo("3");
            }
        }
    }

    /**
     * With any image, Testcontainers may run its start script while it is still copying it (testcontainers-java#11682).
     * The shell then exits with 126, before the broker has run. Only that failure gets a second attempt.
     */
    static void start(GenericContainer<?> container) {
        try {
            container.start();
        } catch (ContainerLaunchException e) {
            assertThat(e).hasStackTraceContaining("exited with code 126");
            container.start();
        }
    }
}
