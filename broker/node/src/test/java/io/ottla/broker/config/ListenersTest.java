package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests reading listeners, advertised addresses and security protocols from the settings. */
class ListenersTest {

    @Test
    void eachListenerHasItsOwnAddresses() {
        NetworkSettings network = network(Map.of(
                "listeners", "INSIDE://10.0.0.1:9092, outside://:9093,CONTROLLER://localhost:9094",
                "listener.security.protocol.map", "inside:plaintext,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "advertised.listeners", "OUTSIDE://broker.example:443",
                "inter.broker.listener.name", "inside"));
        assertThat(network.listeners())
                .containsExactly(
                        new Listener("INSIDE", "10.0.0.1", 9092, Security.PLAIN, Optional.empty()),
                        new Listener(
                                "OUTSIDE", "", 9093, Security.PLAIN, Optional.of(new Endpoint("broker.example", 443))));
        assertThat(network.interBrokerListenerName()).isEqualTo("INSIDE");
        assertThat(network.controllerListeners()).extracting(Listener::name).containsExactly("CONTROLLER");
    }

    @Test
    void aWildcardNeedsNoAdvertisedAddress() {
        assertThat(network(Map.of("listeners", "PLAINTEXT://0.0.0.0:9092")).listeners())
                .extracting(Listener::advertised)
                .isEqualTo(List.of(Optional.empty()));
    }

    @Test
    void aWildcardCanBeWrittenInSeveralWays() {
        for (String host : List.of("", "0.0.0.0", "::", "[::]")) {
            assertThat(network(Map.of("listeners", "PLAINTEXT://" + host + ":9092"))
                            .listeners())
                    .as(host)
                    .extracting(Listener::host)
                    .containsExactly("");
        }
    }

    @Test
    void anIpv4AndAnIpv6ListenerMayShareAPort() {
        Map<String, String> properties = Map.of(
                "listeners", "A://127.0.0.1:9092,B://[::1]:9092",
                "listener.security.protocol.map", "A:PLAINTEXT,B:PLAINTEXT",
                "inter.broker.listener.name", "A");
        assertThat(network(properties).listeners()).extracting(Listener::host).containsExactly("127.0.0.1", "::1");
    }

    @Test
    void anIpv6AddressMayNameItsInterface() {
        assertThat(Endpoint.parse("[fe80::1%eth0]:9093")).contains(new Endpoint("fe80::1%eth0", 9093));
        assertThat(Endpoint.parse("[fe80::1%]:9093")).isEmpty();
    }

    @Test
    void onlyExistingListenersCanBeAdvertised() {
        refused(Map.of("advertised.listeners", "OTHER://host:1"), "only names from listeners: PLAINTEXT");
    }

    @Test
    void aWildcardCannotBeAdvertised() {
        refused(Map.of("advertised.listeners", "PLAINTEXT://0.0.0.0:1"), "an address that clients can reach");
    }

    @Test
    void namesAndPortsMustBeUnique() {
        refused(Map.of("listeners", "PLAINTEXT://:1,plaintext://:2"), "each listener once");
        refused(
                Map.of("listeners", "PLAINTEXT://a:1,CONTROLLER://b:1"),
                "a port of its own for each listener, unless one is on an IPv4 and one on an IPv6 address");
    }

    @Test
    void eachListenerNeedsASupportedProtocol() {
        refused(Map.of("listeners", "MINE://:1"), "an entry for each listener; MINE has none");
        refused(
                Map.of("listener.security.protocol.map", "PLAINTEXT=PLAINTEXT"),
                "a list of NAME:PROTOCOL, with PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL");
        assertThatThrownBy(() -> network(Map.of("listeners", "SSL://:1")))
                .hasMessage(
                        "listener SSL needs a certificate: set ssl.keystore.location to a file with a private key and"
                                + " its certificates");
    }

    @Test
    void malformedAddressesAreRefused() {
        refused(Map.of("listeners", "localhost:9092"), "NAME://host:port, or NAME://:port for every address");
        refused(Map.of("listeners", "PLAINTEXT://:65536"), "NAME://host:port, or NAME://:port for every address");
    }

    @Test
    void atLeastOneListenerIsForClients() {
        refused(
                Map.of("listeners", "CONTROLLER://:9093"),
                "at least one listener that is not in controller.listener.names");
    }

    @Test
    void theInterBrokerListenerMustExist() {
        refused(Map.of("inter.broker.listener.name", "OTHER"), "the name of a listener: PLAINTEXT");
        refused(Map.of("security.inter.broker.protocol", "SSL"), "the name of a listener: PLAINTEXT");
    }

    @Test
    void theInterBrokerListenerIsChosenByNameOrByProtocol() {
        refused(
                Map.of("inter.broker.listener.name", "PLAINTEXT", "security.inter.broker.protocol", "PLAINTEXT"),
                "nothing while inter.broker.listener.name is set");
    }

    @Test
    void severalListenersNeedAnInterBrokerListenerName() {
        Map<String, String> properties = Map.of(
                "listeners",
                "INTERNAL://:9092,EXTERNAL://:9094",
                "listener.security.protocol.map",
                "INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT");

        assertThatThrownBy(() -> network(properties))
                .isInstanceOf(SettingsException.class)
                .hasMessage("set inter.broker.listener.name to the listener that other brokers use, one of INTERNAL,"
                        + " EXTERNAL");
    }

    private static NetworkSettings network(Map<String, String> properties) {
        return NodeConfigs.builder(properties).build().network();
    }

    private static void refused(Map<String, String> properties, String allowed) {
        assertThatThrownBy(() -> network(properties))
                .isInstanceOf(SettingsException.class)
                .hasMessageEndingWith("(allowed: " + allowed + ")");
    }
}
