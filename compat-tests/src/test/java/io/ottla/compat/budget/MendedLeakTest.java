package io.ottla.compat.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application takes a new producer for each record until it is refused. Its corrected version keeps one producer. */
@Tag("long")
class MendedLeakTest {
    private static final int LIVE = 0;
    private static final int CORRECTED = 1_000_000;

    @TempDir
    private Path folder;

    private int leaked = LIVE;

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void theCorrectedApplicationIsServedAndOldProducersStayKnown(int restarts) throws Exception {
        TargetSettings settings = TargetSettings.in(folder).with("ottla.state.max.bytes", "1500000");
        try (Target target = TargetKind.OTTLA.create(settings)) {
            target.start();
            Clients.createTopic(target, Flood.TOPIC, Flood.PARTITIONS, Map.of());
            leak(target);
            for (int restart = 1; restart <= restarts; restart++) {
                target.stop();
                target.start();
                if (restart < restarts) {
                    leak(target);
                }
            }

            try (FloodClient client = new FloodClient(target, Uuid.ZERO_UUID)) {
                Await.until(() -> errorsOf(client, CORRECTED).equals(Set.of(Errors.NONE)));
                assertThat(partitionsOf(client, LIVE))
                        .as("a repeated batch")
                        .allMatch(partition -> partition.errorCode() == 0 && partition.baseOffset() == 0);
            }
        }
    }

    /** Goes on until no partition takes a new producer. */
    private void leak(Target target) throws Exception {
        try (FloodClient client = new FloodClient(target, Uuid.ZERO_UUID)) {
            while (!errorsOf(client, leaked++).equals(Set.of(Errors.POLICY_VIOLATION))) {
                assertThat(leaked).isLessThan(20_000);
            }
        }
    }

    private static Set<Errors> errorsOf(FloodClient client, int producerId) {
        return Flood.PRODUCERS.step(client, producerId).errorCounts().keySet();
    }

    private static List<PartitionProduceResponse> partitionsOf(FloodClient client, int producerId) {
        var response = (ProduceResponse) Flood.PRODUCERS.step(client, producerId);
        return response.data().responses().iterator().next().partitionResponses();
    }
}
