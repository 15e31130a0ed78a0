package io.ottla.broker.security.sasl;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Refusal;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import io.ottla.broker.security.sasl.SaslServer.Step;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Tries a login at a listener without a connection to it, for the users of an HTTP port. The listener's own mechanisms,
 * keys and plug-ins decide. A refusal is counted, logged and delayed like that of a Kafka client.
 *
 * <p>Thread-safe. Do not call it on an I/O loop, since a login may wait for the issuer of tokens or for a plug-in.
 */
public final class LoginTrial {
    /** SCRAM needs two steps, and so does a refused token. The limit ends a plug-in that never decides. */
    private static final int STEPS_MAX = 8;

    private final SaslSettings settings;
    private final Function<SaslMechanism, SaslServer> servers;
    private final LoginOutcomes outcomes;
    private final RandomGenerator random;

    /** @param lifeMs the time until the login's token expires; 0 without a token */
    public record Accepted(Session session, long lifeMs) {}

    LoginTrial(
            SaslSettings settings,
            Function<SaslMechanism, SaslServer> servers,
            LoginOutcomes outcomes,
            RandomGenerator random) {
        this.settings = settings;
        this.servers = servers;
        this.outcomes = outcomes;
        this.random = random;
    }

    /**
     * @param login has one of the listener's mechanisms
     * @param client the HTTP client, for the log and the record of refusals
     * @param cause the words for a refusal in that record, if those of the mechanism would mislead
     * @throws LoginException if the listener refuses the login. The client may read the message
     */
    public Accepted run(ClientLogin login, ConnectionInfo client, Optional<String> cause)
            throws LoginException, InterruptedException {
        SaslSession session = new SaslSession(settings, servers);
        if (!session.begin(login.mechanism().saslName(), false, 0)) {
            throw new LoginException(
                    "the listener has no logins by " + login.mechanism().saslName());
        }
        Step last = exchange(login.client(random), session);
        if (last instanceof Step.LoggedIn done) {
            outcomes.accepted(login.mechanism());
            return new Accepted(session.client(), done.lifeMs());
        }
        Step.Refused refused = last instanceof Step.Refused no
                ? no
                : new Step.Refused("Authentication failed: the login has too many steps");
        outcomes.refused(login.mechanism(), client, refused.forLog());
        client.attachments()
                .refusals()
                .ifPresent(record -> record.add(
                        client.clientOf("", ""), new Refusal(Cause.LOGIN_FAILED, cause.orElse(refused.forLog()))));
        TimeUnit.MILLISECONDS.sleep(settings.failureDelayMs());
        throw new LoginException(refused.forClient());
    }

    private Step exchange(SaslClient client, SaslSession session) throws LoginException {
        byte[] first = client.begin();
        if (first.length > settings.maxMessageBytes()) {
            return new Step.Refused("Authentication failed: the login is larger than sasl.server.max.receive.size");
        }
        Step step = session.step(first, 0);
        for (int steps = 1; steps < STEPS_MAX && step instanceof Step.Challenge next; steps++) {
            step = session.step(client.answer(next.message()), 0);
        }
        return step;
    }
}
