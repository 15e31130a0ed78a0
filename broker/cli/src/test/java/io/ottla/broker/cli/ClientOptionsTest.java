package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.ottla.broker.peer.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** Tests the options that all commands for a running cluster share. */
class ClientOptionsTest {

    @Test
    void theDefaultAddressIsThatOfABrokerOnThisMachine() {
        assertThat(ClientCommand.addresses(ClientCommand.client().parse()))
                .containsExactly(new PeerAddress("localhost", 9092));
    }

    @Test
    void aMisspeltOptionGetsASuggestion() {
        CommandRun run = CommandRun.of(BalanceProgram::new, "balance", "--bootstrap-server=localhost:0", "--aply");

        assertThat(run.err()).contains("Unknown option: '--aply' (did you mean --apply?); see 'ottla balance --help'");
    }

    @Test
    void anAddressThatSpeaksHttpIsNamed() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        try {
            String address = "127.0.0.1:" + server.getAddress().getPort();

            assertThat(CommandRun.of(BalanceProgram::new, "balance", "--bootstrap-server=" + address)
                            .err())
                    .contains(address + ": it speaks HTTP")
                    .doesNotContain("TLS");
        } finally {
            server.stop(0);
        }
    }
}
