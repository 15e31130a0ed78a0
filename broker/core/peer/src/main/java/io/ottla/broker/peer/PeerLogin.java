package io.ottla.broker.peer;

import io.ottla.broker.security.sasl.SaslClient;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import io.ottla.wire.message.SaslHandshakeRequest;
import io.ottla.wire.message.SaslHandshakeResponse;
import java.nio.ByteBuffer;

/**
 * This node's login on one connection to another node. The {@link Greeting}, an ApiVersions request, comes before the
 * login. Owned by a {@link PeerConnection}.
 *
 * <pre>
 *   SaslHandshake ──mechanism is known──► SaslAuthenticate, once or more ──► complete
 * </pre>
 */
final class PeerLogin {
    /** With version 0, the rest of the login would have no Kafka headers. */
    private static final int HANDSHAKE_VERSION = 1;

    private final SaslMechanism mechanism;
    private final SaslClient client;
    private final String clientId;
    private final int version;
    private int correlation;
    private boolean isAccepted;
    private long sessionMs;

    /** @param versions the versions that the other node knows */
    PeerLogin(SaslMechanism mechanism, SaslClient client, String clientId, Greeting.Versions versions)
            throws LoginException {
        VersionRange common = ApiKey.SASL_AUTHENTICATE.versions().intersect(versions.of(ApiKey.SASL_AUTHENTICATE));
        if (common.isEmpty()) {
            throw new LoginException("it does not support logins by SaslAuthenticate");
        }
        this.mechanism = mechanism;
        this.client = client;
        this.clientId = clientId;
        this.version = common.highest();
    }

    /** The first request. */
    ByteBuffer begin(int firstCorrelation) {
        correlation = firstCorrelation;
        return frame(
                ApiKey.SASL_HANDSHAKE, HANDSHAKE_VERSION, new SaslHandshakeRequest().mechanism(mechanism.saslName()));
    }

    /**
     * Takes the answer to the last request, and returns the next one; null when the login is complete.
     *
     * @throws LoginException when the other node refuses the login
     */
    ByteBuffer answered(ByteBuffer frame, int nextCorrelation) throws LoginException {
        byte[] next = isAccepted ? authenticated(frame) : accepted(frame);
        if (client.isComplete()) {
            return null;
        }
        correlation = nextCorrelation;
        return frame(ApiKey.SASL_AUTHENTICATE, version, new SaslAuthenticateRequest().authBytes(ByteBuffer.wrap(next)));
    }

    /** The time for which the other node accepts requests after the login; 0 for no limit. */
    long sessionMs() {
        return sessionMs;
    }

    private byte[] accepted(ByteBuffer frame) throws LoginException {
        SaslHandshakeResponse response =
                SaslHandshakeResponse.read(body(frame, ApiKey.SASL_HANDSHAKE, HANDSHAKE_VERSION), HANDSHAKE_VERSION);
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error == ErrorCode.UNSUPPORTED_SASL_MECHANISM) {
            throw new LoginException("it does not support logins by " + mechanism.saslName() + ", only by "
                    + String.join(", ", response.mechanisms()));
        }
        if (error != ErrorCode.NONE) {
            throw new LoginException("it responded with " + error + " to SaslHandshake");
        }
        isAccepted = true;
        return client.begin();
    }

    private byte[] authenticated(ByteBuffer frame) throws LoginException {
        SaslAuthenticateResponse response =
                SaslAuthenticateResponse.read(body(frame, ApiKey.SASL_AUTHENTICATE, version), version);
        if (response.errorCode() != ErrorCode.NONE.code()) {
            throw new LoginException(
                    "it refused the login of this node by " + mechanism.saslName() + ": " + response.errorMessage());
        }
        sessionMs = response.sessionLifetimeMs();
        byte[] message = new byte[response.authBytes().remaining()];
        response.authBytes().duplicate().get(message);
        return client.answer(message);
    }

    private WireReader body(ByteBuffer frame, ApiKey key, int ofVersion) {
        // Azure's Event Hubs sends null in place of no bytes.
        WireReader in = new WireReader(frame).takingNullBytes();
        ResponseHeader header = ResponseHeader.read(in, HeaderVersions.response(key, ofVersion));
        if (header.correlationId() != correlation) {
            throw new MalformedMessage("not the response to " + key.apiName());
        }
        return in;
    }

    private ByteBuffer frame(ApiKey key, int ofVersion, ApiMessage body) {
        RequestHeader header = new RequestHeader()
                .requestApiKey(key.id())
                .requestApiVersion((short) ofVersion)
                .correlationId(correlation)
                .clientId(clientId);
        return Encoder.frame(header, HeaderVersions.request(key, ofVersion), body, ofVersion, ByteBuffer::allocate)
                .bytes();
    }
}
