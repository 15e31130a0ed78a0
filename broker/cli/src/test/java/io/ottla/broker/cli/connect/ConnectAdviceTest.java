package io.ottla.broker.cli.connect;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.status.survey.Survey;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.Test;

/** A command speaks of TLS and logins only if it got as far as a connection. */
class ConnectAdviceTest {

    /** Fails at one address after the other, and opens no socket. */
    private static ThrowableAssertAlternative<IOException> failure(IOException... causes) {
        List<PeerAddress> addresses = IntStream.rangeClosed(1, causes.length)
                .mapToObj(port -> new PeerAddress("127.0.0.1", port))
                .toList();
        Connector connector = new Connector(ClientSecurity.NONE);
        return assertThatIOException()
                .isThrownBy(() -> connector.firstOf(addresses, address -> {
                    throw causes[address.port() - 1];
                }));
    }

    @Test
    void withoutAConnectionTheAdviceIsAboutTheAddress() {
        failure(new ConnectException("Connection refused"), new NoRouteToHostException(), new UnknownHostException())
                .withMessageContaining("127.0.0.1:1: Connection refused")
                .withMessageEndingWith("Check the address, and that the broker runs")
                .withMessageNotContaining("TLS");
    }

    @Test
    void oneBrokerThatHangsUpBringsTheAdviceOnSecurity() {
        failure(new EOFException("closed"), new ConnectException("Connection refused"))
                .withMessageContaining("no TLS and no login");
    }

    @Test
    void aSilentBrokerMayWaitForControllers() {
        failure(new SocketTimeoutException("Read timed out"), new ConnectException("Connection refused"))
                .withMessageContaining("start all controllers");
    }

    @Test
    void aSurveyNamesTheFailureOfEachAddress() throws IOException {
        // A port that is bound without listening refuses connections, and no other test can take it.
        try (Socket first = new Socket();
                Socket second = new Socket()) {
            first.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            second.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            PeerAddress one = new PeerAddress("127.0.0.1", first.getLocalPort());
            PeerAddress two = new PeerAddress("127.0.0.1", second.getLocalPort());
            Surveyor surveyor = new Surveyor(ClientSecurity.NONE, List.of(one, two));

            assertThatIOException()
                    .isThrownBy(() -> surveyor.survey(Survey.Purpose.STATUS))
                    .withMessageStartingWith("cannot ask " + one + ": ")
                    .withMessageContaining("; " + two + ": ");
        }
    }
}
