package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.UnresolvedAddressException;
import org.junit.jupiter.api.Test;

/** Tests the messages about a listener's address that cannot be bound. */
class BindFailureTest {

    @Test
    void anUnknownHostIsNamed() {
        InetSocketAddress nowhere = InetSocketAddress.createUnresolved("broker.invalid", 9092);

        assertThat(BindFailure.reason(nowhere, new UnresolvedAddressException()))
                .isEqualTo("there is no host named broker.invalid; check the name, or listen at localhost");
    }

    @Test
    void anAddressOfAnotherMachineIsExplained() {
        InetSocketAddress elsewhere = new InetSocketAddress("192.0.2.1", 9092);

        assertThat(BindFailure.reason(elsewhere, new BindException("Cannot assign requested address")))
                .isEqualTo(
                        "this machine has no such address; choose one that it has, or leave out the host to use all");
    }

    @Test
    void aTakenPortIsExplained() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket taken = new ServerSocket(0, 1, loopback);
                ServerSocket late = new ServerSocket()) {
            InetSocketAddress wanted = new InetSocketAddress(loopback, taken.getLocalPort());
            BindException refused = null;
            try {
                late.bind(wanted);
            } catch (BindException e) {
                refused = e;
            }

            assertThat(refused).isNotNull();
            assertThat(BindFailure.reason(wanted, refused))
                    .isEqualTo("another program has the port (is Ottla already running?);"
                            + " stop it, or choose another port with --listen HOST:PORT or the key listeners");
        }
    }

    @Test
    void otherCausesAreGivenInTheKernelsWords() {
        InetSocketAddress wanted = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9092);

        assertThat(BindFailure.reason(wanted, new IOException("Too many open files")))
                .isEqualTo("Too many open files");
        assertThat(BindFailure.reason(wanted, new IOException())).isEqualTo("the kernel gave no reason");
    }
}
