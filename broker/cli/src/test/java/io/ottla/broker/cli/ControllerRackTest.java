package io.ottla.broker.cli;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code ottla status} knows the racks of dedicated controllers. */
@Tag("full")
@Timeout(180)
class ControllerRackTest {
    private static final String CLUSTER_ID = "bG9zdC1jbHVzdGVyLWlkLQ";

    private final List<Integer> ports = FreePorts.pick(2);

    private Settings.Builder node(int id, String role, String rack) {
        return Settings.builder()
                .temporaryData()
                .newClusterId(CLUSTER_ID)
                .set("node.id", Integer.toString(id))
                .set("process.roles", role)
                .set("broker.rack", rack)
                .set("controller.listener.names", "CONTROLLER")
                .set("controller.quorum.voters", "7@127.0.0.1:" + ports.get(0));
    }

    @Test
    void aRackWithTheOnlyControllerMayNotStop() {
        try (Ottla unused = Ottla.start(node(7, "controller", "b")
                        .set("listeners", "CONTROLLER://127.0.0.1:" + ports.get(0))
                        .build());
                Ottla broker = Ottla.start(node(1, "broker", "a")
                        .set("listeners", "PLAINTEXT://127.0.0.1:" + ports.get(1))
                        .build())) {
            Await.until(() -> StatusRun.of(broker.bootstrapServers(), "--may-stop-rack=b")
                    .output()
                    .contains("Node 7 may not stop"));
        }
    }
}
