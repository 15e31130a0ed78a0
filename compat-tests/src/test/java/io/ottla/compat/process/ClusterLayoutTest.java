package io.ottla.compat.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.tool.ReferenceJvm;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the roles, listeners and voters of the nodes. A mistake here could distort a benchmark, and fail nothing. */
@Tag("quick")
class ClusterLayoutTest {
    @Test
    void nodesAfterTheControllersAreBrokersAlone() {
        ClusterLayout layout = layout(Quorum.STATIC, Optional.empty());

        assertThat(layout.settingsOf(2).properties())
                .containsEntry("process.roles", "broker,controller")
                .containsEntry("listeners", "PLAINTEXT://127.0.0.1:9002,CONTROLLER://127.0.0.1:9102")
                .containsEntry("advertised.listeners", "PLAINTEXT://127.0.0.1:9002");
        assertThat(layout.settingsOf(3).properties())
                .containsEntry("process.roles", "broker")
                .containsEntry("listeners", "PLAINTEXT://127.0.0.1:9003")
                .containsEntry("controller.quorum.voters", "1@127.0.0.1:9101,2@127.0.0.1:9102");
    }

    @Test
    void onlyTheFirstNodeFoundsAStandaloneQuorum() {
        ClusterLayout layout = layout(Quorum.STANDALONE, Optional.empty());

        assertThat(layout.formatOptionsOf(1)).containsExactly("--standalone");
        assertThat(layout.formatOptionsOf(2)).containsExactly("--no-initial-controllers");
        assertThat(layout.formatOptionsOf(3)).isEmpty();
    }

    @Test
    void nodesUseTheRelayAndClientsDoNot() {
        ClusterLayout layout = layout(Quorum.STATIC, Optional.of(port -> port + 100));

        assertThat(layout.settingsOf(1).properties())
                .containsEntry("listeners", "PLAINTEXT://127.0.0.1:9001,CONTROLLER://127.0.0.1:9101")
                .containsEntry("advertised.listeners", "PLAINTEXT://127.0.0.1:9001,CONTROLLER://127.0.0.1:9201")
                .containsEntry("controller.quorum.voters", "1@127.0.0.1:9201,2@127.0.0.1:9202");
    }

    /** The nodes 1 and 2 are controllers. */
    private static ClusterLayout layout(Quorum quorum, Optional<IntUnaryOperator> relay) {
        return new ClusterLayout(ClusterLayoutTest::node, 2, quorum, "PLAINTEXT", relay);
    }

    private static TargetSettings node(int id) {
        Path folder = Path.of("node-" + id);
        Map<String, String> properties = Map.of("node.id", Integer.toString(id));
        return new TargetSettings(
                folder, folder, 9000 + id, 9100 + id, properties, ReferenceJvm.QUICK, "", BrokerNetwork.LOOPBACK);
    }
}
