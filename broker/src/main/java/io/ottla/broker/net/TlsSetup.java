package io.ottla.broker.net;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.ottla.broker.net.frame.FrameReader;
import io.ottla.broker.net.tls.AcceptedTls;
import io.ottla.broker.net.tls.TlsEndpoint;

/**
 * Adds TLS to a new connection. This is a class of its own so that a broker without TLS does not load Netty's TLS
 * classes.
 */
final class TlsSetup {
    private TlsSetup() {}

    /** Adds the handlers for TLS. The connection's {@link FrameReader} comes after them and gets decrypted bytes. */
    static void encrypt(ChannelPipeline pipeline, TlsEndpoint tls, Connection connection) {
        AcceptedTls encryption = new AcceptedTls(tls);
        pipeline.addLast(encryption, new HandshakeGate(tls, encryption, connection), new ChunkedWriteHandler());
    }
}
