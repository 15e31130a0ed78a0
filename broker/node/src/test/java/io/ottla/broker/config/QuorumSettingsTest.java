package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings of the metadata quorum. */
class QuorumSettingsTest {

    private static NodeConfig read(String... keysAndValues) {
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("node.id", "1");
        properties.put("log.dirs", "data");
        for (int i = 0; i < keysAndValues.length; i += 2) {
            properties.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return NodeConfigs.builder(properties).build();
    }

    /** This node's controller listener has port 9093. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        controller.quorum.voters            | 1@here.example:9093             | false
        controller.quorum.voters            | 1@here.example:9093,2@there:9093 | true
        controller.quorum.bootstrap.servers | localhost:9093                  | false
        controller.quorum.bootstrap.servers | 127.0.0.1:9093                  | false
        controller.quorum.bootstrap.servers | public.example:19093            | false
        controller.quorum.bootstrap.servers | localhost:9095                  | true
        controller.quorum.bootstrap.servers | localhost:9093,localhost:9095   | true
        """)
    void settingsThatNameAnotherNodeAreRecognised(String key, String value, boolean hasOthers) {
        NodeConfig settings = read(
                "process.roles",
                "controller",
                "listeners",
                "CONTROLLER://:9093",
                "advertised.listeners",
                "CONTROLLER://public.example:19093",
                key,
                value);
        assertThat(settings.controller().quorum().hasOthers()).isEqualTo(hasOthers);
        assertThat(settings.controller().quorum().listenerName()).isEqualTo("CONTROLLER");
        assertThat(settings.network().listeners()).isEmpty();
    }

    /** A single node needs no controller listener. */
    @Test
    void withoutAControllerListenerASingleBootstrapServerIsTheNodeItself() {
        QuorumSettings quorum = read("controller.quorum.bootstrap.servers", "localhost:9093")
                .controller()
                .quorum();
        assertThat(quorum.hasOthers()).isFalse();
        assertThat(quorum.isOpen()).isFalse();
    }

    /** Kafka's example files name only the node itself. Other brokers can still join it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        controller.quorum.voters            | 1@localhost:9093 | true
        controller.quorum.bootstrap.servers | localhost:9093   | true
        num.partitions                      | 1                | false
        """)
    void othersCanJoinANodeThatNamesItsOwnController(String key, String value, boolean isOpen) {
        NodeConfig settings = read("listeners", "PLAINTEXT://:9092,CONTROLLER://:9093", key, value);
        assertThat(settings.controller().quorum().isOpen()).isEqualTo(isOpen);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        broker     | PLAINTEXT://:9092                    | 1@a:9093 | a list without this node, 1, since it lacks the role controller
        broker     | PLAINTEXT://:9092,CONTROLLER://:9093 | 2@a:9093 | no listener from controller.listener.names, since this node is no controller
        controller | PLAINTEXT://:9092,CONTROLLER://:9093 | 1@a:9093 | only listeners from controller.listener.names, since this node is no broker
        controller | CONTROLLER://:9093                   | 2@a:9093 | a list with this node, 1@host:port, since it has the role controller
        """)
    void listenersAndVotersMustSuitTheRoles(String roles, String listeners, String voters, String allowed) {
        assertThatThrownBy(
                        () -> read("process.roles", roles, "listeners", listeners, "controller.quorum.voters", voters))
                .isInstanceOf(SettingsException.class)
                .hasMessageEndingWith("(allowed: " + allowed + ")");
    }

    @Test
    void aBrokerMustKnowAController() {
        assertThatThrownBy(() -> read("process.roles", "broker", "listeners", "PLAINTEXT://:9092"))
                .hasMessage("a broker needs to know its controllers: set controller.quorum.bootstrap.servers to a list"
                        + " of host:port, or add controller to process.roles");
    }

    @Test
    void oneOfSeveralControllersNeedsAListener() {
        assertThatThrownBy(() -> read("controller.quorum.voters", "1@a:9093,2@b:9093"))
                .hasMessage("the other nodes of the cluster cannot reach this controller: add the listener CONTROLLER"
                        + " to listeners");
    }
}
