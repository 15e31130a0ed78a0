package io.ottla.broker.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.bridge.Bridge;
import io.ottla.bridge.PluginException;
import io.ottla.bridge.PluginThreads;
import io.ottla.broker.security.sasl.HostedMechanism;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.broker.security.sasl.SaslServer;
import io.ottla.broker.text.LogText;
import java.util.Objects;
import javax.security.sasl.SaslException;

/** A mechanism of one listener whose logins a plug-in checks. */
public final class PluginMechanism implements HostedMechanism {
    /** The property by which Kafka's servers tell the time at which a token expires. */
    private static final String EXPIRY = "CREDENTIAL.LIFETIME.MS";

    /** A session of 0 ms would never end. */
    private static final long LIFE_MS_MIN = 1_000;

    private final Bridge.Mechanism hosted;
    private final PluginThreads threads;

    public PluginMechanism(Bridge.Mechanism hosted, PluginThreads threads) {
        this.hosted = hosted;
        this.threads = threads;
    }

    @Override
    public SaslServer begin() {
        return new Server();
    }

    private final class Server implements SaslServer {
        /** Null before the first message. A login begins on an I/O loop, which runs no foreign code. */
        private javax.security.sasl.SaslServer login;

        @Override
        public Step step(byte[] message) {
            try {
                return threads.call(subjectOf(message), () -> evaluate(message));
            } catch (PluginException e) {
                return new Step.Refused(
                        "Authentication failed: the broker could not check the login",
                        LogText.printable(e.getMessage()));
            }
        }

        /** The same for each attempt of a client. Only the nonce of SCRAM differs between them. */
        private static int subjectOf(byte[] message) {
            return new String(message, UTF_8).split(",r=", 2)[0].hashCode();
        }

        private Step evaluate(byte[] message) throws Exception {
            if (login == null) {
                login = hosted.begin();
            }
            try {
                byte[] answer = Objects.requireNonNullElse(login.evaluateResponse(message), new byte[0]);
                return login.isComplete() ? loggedIn(answer) : new Step.Challenge(answer);
            } catch (SaslException | RuntimeException e) {
                String cause = e.getCause() == null ? "" : ", because of " + e.getCause();
                return new Step.Refused(
                        hosted.refusal(e).orElseThrow(() -> e), LogText.printable(e.getMessage() + cause));
            }
        }

        private Step loggedIn(byte[] answer) {
            long lifeMs = login.getNegotiatedProperty(EXPIRY) instanceof Long expiresMs
                    ? Math.max(LIFE_MS_MIN, expiresMs - System.currentTimeMillis())
                    : 0;
            boolean byToken = login.getMechanismName().startsWith("SCRAM")
                    && Boolean.parseBoolean((String) login.getNegotiatedProperty("tokenauth"));
            return new Step.LoggedIn(
                    Objects.requireNonNull(login.getAuthorizationID(), "the login has no user"),
                    answer,
                    lifeMs,
                    byToken);
        }

        @Override
        public javax.security.sasl.SaslServer finished(SaslMechanism mechanism, Step.LoggedIn done) {
            return login;
        }
    }
}
