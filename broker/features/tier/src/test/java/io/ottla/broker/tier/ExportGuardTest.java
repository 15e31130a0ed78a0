package io.ottla.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.tier.export.ExportGuard;
import io.ottla.broker.tier.export.KafkaSegmentTopic;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.dirs.KafkaBarrier;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Kafka cannot start on a data folder while it would give up remote records. */
class ExportGuardTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1, Map.of("remote.log.storage.system.enable", "true"));
    private ClusterImage image = broker.service.views().current().image();
    private Path folder;

    @BeforeEach
    void guard() {
        broker.createTopic("t", 1);
        PartitionLog log = broker.partition("t", 0).log();
        folder = log.folder().getParent();
        var guard =
                new ExportGuard(broker.service.partitions().wiringOf(log.partition()), broker.service.views(), folder);
        broker.follow((after, delta) -> {
            guard.onImage(image, after, delta);
            image = after;
        });
    }

    private boolean isBarred() throws IOException {
        broker.settle();
        return broker.disk.exists(folder.resolve(KafkaBarrier.NAME));
    }

    @Test
    void theBarrierStandsWhileATieredTopicIsNotExported() throws IOException {
        Uuid tiered = broker.createTopic("tiered", 1, "remote.storage.enable", "true");
        assertThat(isBarred()).isTrue();
        Uuid export = broker.createTopic(KafkaSegmentTopic.NAME, 1);
        assertThat(isBarred()).isFalse();
        broker.deleteTopic(export);
        assertThat(isBarred()).isTrue();
        broker.deleteTopic(tiered);
        assertThat(isBarred()).isFalse();
    }

    @Test
    void aRefusedBarrierIsTriedAgain() throws IOException {
        broker.disk.inject((operation, path) ->
                path.endsWith(KafkaBarrier.NAME) ? Optional.of(new IOException("refused")) : Optional.empty());
        broker.setConfig("t", "remote.storage.enable", "true");
        broker.settle();
        broker.disk.heal();
        assertThat(isBarred()).isFalse();
        broker.advance(11_000);
        assertThat(isBarred()).isTrue();
    }
}
