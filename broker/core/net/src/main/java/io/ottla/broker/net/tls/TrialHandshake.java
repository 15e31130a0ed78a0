package io.ottla.broker.net.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** A handshake between two engines in memory. It shows if keys, certificates and algorithms work together. */
final class TrialHandshake {
    /** Holds several records of TLS. */
    private static final int BUFFER_BYTES = 64 * 1024;

    /** A handshake needs a few dozen steps. */
    private static final int STEPS_MAX = 1_000;

    private TrialHandshake() {}

    /** @throws SSLException when one side refuses the other */
    static void run(SSLEngine client, SSLEngine server) throws SSLException {
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer plain = ByteBuffer.allocate(BUFFER_BYTES);
        client.beginHandshake();
        server.beginHandshake();
        for (int steps = 0; !isDone(client) || !isDone(server); steps++) {
            if (steps == STEPS_MAX) {
                throw new SSLException("the handshake does not end");
            }
            step(client, toClient, toServer, plain);
            step(server, toServer, toClient, plain);
        }
    }

    private static boolean isDone(SSLEngine engine) {
        return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }

    private static void step(SSLEngine engine, ByteBuffer received, ByteBuffer sent, ByteBuffer plain)
            throws SSLException {
        HandshakeStatus status = engine.getHandshakeStatus();
        if (status == HandshakeStatus.NEED_TASK) {
            engine.getDelegatedTask().run();
        } else if (status == HandshakeStatus.NEED_WRAP) {
            engine.wrap(ByteBuffer.allocate(0), sent);
        } else if (status == HandshakeStatus.NEED_UNWRAP) {
            engine.unwrap(received.flip(), plain);
            received.compact();
        }
    }
}
