package io.ottla.broker.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.config.ClientSecurity;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests where a report asks for the cluster of a node. */
class NodeAddressesTest {
    @Test
    void onlyListenersForClientsWithTheUsersProtocolAreAsked() {
        var node = new NodeAddresses(Map.of(
                "listeners", "VOTES://:1, SSL://:2, inside://0.0.0.0:3, PLAINTEXT://:0, wrong",
                "advertised.listeners", "SSL://one:2,INSIDE://one:13",
                "controller.listener.names", "VOTES",
                "listener.security.protocol.map", "VOTES:PLAINTEXT,INSIDE:PLAINTEXT"));

        assertThat(node.of(ClientSecurity.NONE)).map(Object::toString).containsExactly("localhost:3", "one:13");
    }
}
