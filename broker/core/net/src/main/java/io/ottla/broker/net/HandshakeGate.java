package io.ottla.broker.net;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.net.tls.AcceptedTls;
import io.ottla.broker.net.tls.HandshakeFailure;
import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.broker.net.tls.TlsShortcut;
import io.ottla.broker.refusal.Cause;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins a client's session after its TLS handshake, and ends the connection after the client's {@code close_notify}. If
 * the handshake fails, records the reason. Used by the connection's I/O loop.
 */
final class HandshakeGate extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(HandshakeGate.class);

    private final TlsEndpoint tls;
    private final AcceptedTls encryption;
    private final Connection connection;
    private boolean isOver;

    HandshakeGate(TlsEndpoint tls, AcceptedTls encryption, Connection connection) {
        this.tls = tls;
        this.encryption = encryption;
        this.connection = connection;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                connection.writer().sendSmallBy(new TlsShortcut(context.pipeline())::send);
                begin();
            } else {
                refuse(context, handshake.cause());
            }
        } else if (event instanceof SslCloseCompletionEvent closeNotify && closeNotify.isSuccess()) {
            // Some clients keep the socket open until the broker closes it, such as those on Python's asyncio.
            connection.intake().endInput();
        }
        context.fireUserEventTriggered(event);
    }

    private void begin() {
        if (tls.hasExpiredCertificate(encryption.session())) {
            refuseCertificate("its certificate has expired since the handshake of its TLS session");
            return;
        }
        // A principal builder reads the certificates from there.
        connection.info().attachments().get(SSLSession.class, encryption::session);
        connection.kept().noteCertificates(encryption.session());
        if (connection.mustLogIn()) {
            // The login names the client, whatever its certificate says.
            return;
        }
        Optional<Session> session = tls.sessionOf(encryption.session());
        if (session.isPresent()) {
            connection.begin(session.get());
            if (!session.get().equals(Session.ANONYMOUS)) {
                connection
                        .info()
                        .attachments()
                        .put(CertificateHandover.class, new CertificateHandover(tls, connection));
            }
        } else {
            refuseCertificate(CertificateHandover.NO_RULE);
        }
    }

    private void refuseCertificate(String why) {
        isOver = true;
        connection.refuseStranger(Cause.CLIENT_CERTIFICATE, why);
        connection.close(CloseWhen.NOW);
    }

    private void refuse(ChannelHandlerContext context, Throwable cause) {
        if (isOver) {
            return;
        }
        isOver = true;
        if (HandshakeFailure.isSilence(cause)) {
            // Health checks and other nodes connect only to see that the port is open.
            LOG.debug("Closed the connection of {}: it did not begin a TLS handshake", connection.info());
        } else {
            connection.refuseStranger(HandshakeFailure.causeOf(cause), HandshakeFailure.describe(cause));
        }
        ChannelFuture unused = context.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof DecoderException) {
            refuse(context, cause);
        } else {
            context.fireExceptionCaught(cause);
        }
    }
}
