package io.ottla.broker.security.sasl;

import io.ottla.broker.net.Answer;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.Exchange;
import io.ottla.broker.net.Login;
import io.ottla.broker.net.RequestHandler;
import io.ottla.broker.net.dispatch.MessageResponse;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Refusal;
import io.ottla.broker.security.sasl.SaslServer.Step;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.RequestPrefix;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import io.ottla.wire.message.SaslHandshakeRequest;
import io.ottla.wire.message.SaslHandshakeResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Lets a connection's requests pass only while its client is logged in. ApiVersions may also come before the login.
 * This class answers SaslHandshake and SaslAuthenticate. Owned by the connection's I/O loop.
 *
 * <p>A client may send several frames at once. They are handled one after the other.
 */
final class SaslLogin implements Login {
    /** The largest ApiVersions request that may come before the login. A usual one takes a few hundred bytes. */
    private static final int API_VERSIONS_BYTES_MAX = 64 * 1024;

    /**
     * The highest number of unknown tagged fields in a request of the login. A {@link WireReader} also counts the
     * elements of lists, but these requests have no lists.
     */
    private static final int ELEMENTS_MAX = 16;

    /** Larger messages wait for the heap that their check takes. */
    private static final int SMALL_MESSAGE_BYTES_MAX = 4 << 10;

    /** The check of a message makes so many copies: as bytes, as text, in parts, and decoded. */
    private static final int COPIES_IN_CHECK = 8;

    private static final String UNREADABLE = "its login cannot be read";

    private final SaslSettings settings;
    private final SaslSession session;
    private final LoginOutcomes outcomes;
    private final Optional<ScramConnections> connections;

    /** True once {@link #connections} has this connection. A repeated login does not add it again. */
    private boolean isAdded;

    SaslLogin(
            SaslSettings settings,
            SaslSession session,
            LoginOutcomes outcomes,
            Optional<ScramConnections> connections) {
        this.settings = settings;
        this.session = session;
        this.outcomes = outcomes;
        this.connections = connections;
    }

    @Override
    public int frameBytesMax() {
        return settings.maxMessageBytes();
    }

    @Override
    public boolean admits(Exchange exchange, RequestHandler handler) {
        try {
            if (session.isBare()) {
                step(exchange, () -> takeBare(exchange));
                return false;
            }
            return admitsRequest(exchange, handler);
        } catch (MalformedMessage e) {
            close(exchange, Cause.REQUEST_UNREADABLE, UNREADABLE);
            return false;
        }
    }

    /**
     * Notes the likely reason when a client leaves during a login by Kerberos. A client that gets no ticket closes the
     * connection without a message.
     */
    @Override
    public void abandoned(ConnectionInfo client) {
        if (session.isRunningBy(SaslMechanism.GSSAPI)) {
            String service = settings.kerberos().orElseThrow().toString();
            String why = "it left during the login; it may have no ticket for " + service;
            outcomes.refused(SaslMechanism.GSSAPI, client, why);
            client.attachments()
                    .refusals()
                    .ifPresent(record -> record.add(client.clientOf("", ""), new Refusal(Cause.LOGIN_FAILED, why)));
        }
    }

    /** Runs a step of the login, on a thread of its own if it may wait. Until it ends, no other frame is read. */
    private void step(Exchange exchange, Runnable work) {
        Runnable checked = () -> {
            try {
                work.run();
            } catch (MalformedMessage e) {
                close(exchange, Cause.REQUEST_UNREADABLE, UNREADABLE);
            }
        };
        if (exchange.frameBytes() > SMALL_MESSAGE_BYTES_MAX) {
            exchange.awaitLoginHeap((long) COPIES_IN_CHECK * exchange.frameBytes(), checked);
        } else if (session.mayWait()) {
            exchange.await(checked);
        } else {
            checked.run();
        }
    }

    private Step pass(Exchange exchange, ByteBuffer message) {
        Step step = session.step(copy(message), exchange.receivedAtNs());
        exchange.keepLogin(session.heapBytes());
        return step;
    }

    private boolean admitsRequest(Exchange exchange, RequestHandler handler) {
        RequestPrefix prefix = RequestPrefix.peek(exchange.bytes());
        ApiKey key = ApiKey.find(prefix.apiKey());
        long nowNs = exchange.receivedAtNs();
        if (key != null && session.isUnknown()) {
            exchange.noteClientIdOfFrame();
        }
        if (key == ApiKey.SASL_HANDSHAKE && session.mayBegin(nowNs) && isOffered(key, prefix)) {
            begin(exchange, prefix);
        } else if (key == ApiKey.SASL_AUTHENTICATE && session.isRunning() && isOffered(key, prefix)) {
            step(exchange, () -> take(exchange, prefix));
        } else if (session.isKnown(nowNs) || asksForVersions(exchange, key)) {
            return true;
        } else if (session.isRunning()) {
            outcomes.refused(
                    session.mechanism(),
                    exchange,
                    "it sent " + name(key) + " in version " + prefix.apiVersion()
                            + ", but the handshake must be followed by SaslAuthenticate");
            session.end();
            Answer last = handler.refusal(exchange, ErrorCode.ILLEGAL_SASL_STATE)
                    .<Answer>map(response -> new Answer.Send(response, 0))
                    .orElse(new Answer.Nothing(0));
            exchange.answerLast(last, settings.failureDelayMs());
        } else if (session.isUnknown()) {
            close(exchange, Cause.LOGIN_MISSING, "it sent " + name(key) + ", and the listener has " + mechanisms());
        } else {
            close(
                    exchange,
                    Cause.LOGIN_EXPIRED,
                    "its login has ended after " + session.lifeMs()
                            + " ms, by connections.max.reauth.ms or with its token, and it did not log in again");
        }
        return false;
    }

    private List<String> mechanisms() {
        return settings.mechanisms().stream().map(SaslMechanism::saslName).toList();
    }

    private static String name(ApiKey key) {
        return key == null ? "an unknown request" : key.apiName();
    }

    private boolean asksForVersions(Exchange exchange, ApiKey key) {
        return key == ApiKey.API_VERSIONS && session.isUnknown() && exchange.frameBytes() <= API_VERSIONS_BYTES_MAX;
    }

    private static boolean isOffered(ApiKey key, RequestPrefix prefix) {
        return key.versions().contains(prefix.apiVersion());
    }

    private static WireReader body(Exchange exchange, ApiKey key, int version) {
        WireReader bytes = new WireReader(exchange.bytes(), ELEMENTS_MAX);
        RequestHeader.read(bytes, HeaderVersions.request(key, version));
        return bytes;
    }

    private void begin(Exchange exchange, RequestPrefix prefix) {
        int version = prefix.apiVersion();
        SaslHandshakeRequest request =
                SaslHandshakeRequest.read(body(exchange, ApiKey.SASL_HANDSHAKE, version), version);
        boolean isKnown = session.begin(request.mechanism(), version == 0, exchange.receivedAtNs());
        SaslHandshakeResponse response = new SaslHandshakeResponse()
                .errorCode((isKnown ? ErrorCode.NONE : ErrorCode.UNSUPPORTED_SASL_MECHANISM).code())
                .mechanisms(mechanisms());
        if (isKnown) {
            exchange.answer(answer(ApiKey.SASL_HANDSHAKE, prefix, response));
        } else {
            outcomes.refusedMechanism(exchange, request.mechanism());
            exchange.answerLast(answer(ApiKey.SASL_HANDSHAKE, prefix, response), settings.failureDelayMs());
        }
    }

    private void take(Exchange exchange, RequestPrefix prefix) {
        int version = prefix.apiVersion();
        SaslAuthenticateRequest request =
                SaslAuthenticateRequest.read(body(exchange, ApiKey.SASL_AUTHENTICATE, version), version);
        if (BorrowedCertificate.isIn(request)) {
            exchange.connection().attachments().put(BorrowedCertificate.class, new BorrowedCertificate());
        }
        SaslAuthenticateResponse response = new SaslAuthenticateResponse();
        SaslMechanism mechanism = session.mechanism();
        switch (pass(exchange, request.authBytes())) {
            case Step.Challenge next ->
                exchange.answer(
                        answer(ApiKey.SASL_AUTHENTICATE, prefix, response.authBytes(ByteBuffer.wrap(next.message()))));
            case Step.LoggedIn done -> {
                accept(exchange, mechanism);
                response.authBytes(ByteBuffer.wrap(done.message()));
                if (version > 0) {
                    response.sessionLifetimeMs(session.lifeMs());
                }
                exchange.answer(answer(ApiKey.SASL_AUTHENTICATE, prefix, response));
            }
            case Step.Refused no -> {
                outcomes.refused(mechanism, exchange, no.forLog());
                response.errorCode(ErrorCode.SASL_AUTHENTICATION_FAILED.code()).errorMessage(no.forClient());
                exchange.answerLast(answer(ApiKey.SASL_AUTHENTICATE, prefix, response), settings.failureDelayMs());
            }
        }
    }

    /** Takes a message without a header. Clients send such messages after version 0 of SaslHandshake. */
    private void takeBare(Exchange exchange) {
        SaslMechanism mechanism = session.mechanism();
        switch (pass(exchange, exchange.bytes())) {
            case Step.Challenge next -> exchange.answer(new Answer.Send(new BareMessage(next.message()), 0));
            case Step.LoggedIn done -> {
                accept(exchange, mechanism);
                exchange.answer(new Answer.Send(new BareMessage(done.message()), 0));
            }
            case Step.Refused no -> {
                outcomes.refused(mechanism, exchange, no.forLog());
                exchange.answerLast(new Answer.Nothing(0), settings.failureDelayMs());
            }
        }
    }

    private void accept(Exchange exchange, SaslMechanism mechanism) {
        outcomes.accepted(mechanism);
        exchange.begin(session.client());
        if (connections.isPresent() && !isAdded) {
            session.storedPassword().ifPresent(password -> {
                isAdded = true;
                connections.get().add(password, exchange.connection().attachments(), exchange.eviction());
            });
        }
    }

    private static void close(Exchange exchange, Cause cause, String why) {
        exchange.answerLast(new Answer.Close(cause, why), 0);
    }

    private static Answer.Send answer(ApiKey key, RequestPrefix prefix, ApiMessage response) {
        return new Answer.Send(new MessageResponse(key, prefix.apiVersion(), prefix.correlationId(), response), 0);
    }

    private static byte[] copy(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }
}
