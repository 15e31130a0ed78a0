package io.ottla.broker.net;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.ottla.broker.net.frame.FrameReader;
import io.ottla.broker.net.tls.AcceptedTls;
import io.ottla.broker.net.tls.TlsEndpoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds TLS to a new connection. This is a class of its own so that a broker without TLS does not load Netty's TLS
 * classes.
 */
final class TlsSetup {
    private static final Logger LOG = LoggerFactory.getLogger(TlsSetup.class);

    private TlsSetup() {}

    /** Adds the handlers for TLS. The connection's {@link FrameReader} comes after them and gets decrypted bytes. */
    static void encrypt(ChannelPipeline pipeline, TlsEndpoint tls, Connection connection) {
        AcceptedTls encryption = new AcceptedTls(tls, () -> endWorn(connection));
        pipeline.addLast(encryption, new HandshakeGate(tls, encryption, connection), new ChunkedWriteHandler());
    }

    private static void endWorn(Connection connection) {
        LOG.info(
                "Closing the connection of {}: its TLS key has reached its limit, so the client has to connect anew",
                connection.info());
        connection.close(CloseWhen.ANSWERED);
    }
}
