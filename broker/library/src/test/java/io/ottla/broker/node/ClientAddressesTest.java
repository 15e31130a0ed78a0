package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.config.Settings;
import io.ottla.broker.net.BoundListener;
import io.ottla.controller.image.ListenerEndpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which host a broker registers when its settings name none. */
class ClientAddressesTest {
    private static String registeredHost(boolean hasPeers) {
        Settings settings =
                Settings.builder().set("listeners", "PLAINTEXT://:9092").build();
        BoundListener bound = new BoundListener("PLAINTEXT", new InetSocketAddress(9092));
        List<ListenerEndpoint> registered =
                new ClientAddresses(settings.network(), hasPeers).toRegister(List.of(bound));
        return registered.getFirst().host();
    }

    @Test
    void aNodeOfAClusterRegistersTheNameOfItsMachine() throws UnknownHostException {
        assertThat(registeredHost(true)).isEqualTo(InetAddress.getLocalHost().getCanonicalHostName());
    }

    @Test
    void aBrokerAloneNeedsNoDns() {
        assertThat(registeredHost(false)).isEqualTo("localhost");
    }
}
