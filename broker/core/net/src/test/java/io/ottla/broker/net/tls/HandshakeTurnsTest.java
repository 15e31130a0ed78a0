package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** A flood's handshakes do not queue before a newcomer's. */
class HandshakeTurnsTest {
    private final Queue<Runnable> loop = new ArrayDeque<>();
    private final HandshakeTurns turns = new HandshakeTurns(loop::add);
    private final List<String> computed = new ArrayList<>();

    private static InetAddress address(int last) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
    }

    private Runnable add(int client, String name) throws UnknownHostException {
        Runnable handshake = () -> computed.add(name);
        turns.add(address(client), handshake);
        return handshake;
    }

    @Test
    void addressesTakeTurnsWithTheirNewestHandshakes() throws UnknownHostException {
        add(1, "first");
        add(1, "second");
        add(2, "other");
        add(1, "third");
        turns.remove(address(3), add(3, "closed"));

        loop.remove().run();
        assertThat(computed).containsExactly("third");
        while (!loop.isEmpty()) {
            loop.remove().run();
        }

        assertThat(computed).containsExactly("third", "other", "second", "first");
    }
}
