package io.ottla.broker.security.sasl;

import io.ottla.broker.security.sasl.ScramConnections.StoredPassword;
import io.ottla.broker.text.LogText;
import io.ottla.controller.access.UserGroups;
import java.util.Optional;

/** The server's side of one login with one mechanism. For use by one thread at a time. */
public interface SaslServer {

    /** Takes the client's next message. Not called again after {@link Step.LoggedIn} or {@link Step.Refused}. */
    Step step(byte[] message);

    /** The login in the form that principal builders read. Called after {@link Step.LoggedIn}. */
    default javax.security.sasl.SaslServer finished(SaslMechanism mechanism, Step.LoggedIn done) {
        return new FinishedLogin(mechanism, done.user(), done.byToken());
    }

    /** The password in the cluster's metadata that the client has proved. Called after {@link Step.LoggedIn}. */
    default Optional<StoredPassword> storedPassword() {
        return Optional.empty();
    }

    /** The result of a client's message. {@code toString} leaves out the bytes of the server's message. */
    sealed interface Step {
        /** The client must answer this message. */
        record Challenge(byte[] message) implements Step {
            @Override
            public String toString() {
                return "Challenge";
            }
        }

        /**
         * The client is this user.
         *
         * @param lifeMs how long the login is valid; 0 for no limit
         * @param byToken whether the client has used a delegation token of the user
         * @param groups the groups in the client's OAuth token
         */
        record LoggedIn(String user, byte[] message, long lifeMs, boolean byToken, UserGroups groups) implements Step {
            public LoggedIn(String user, byte[] message, long lifeMs, boolean byToken) {
                this(user, message, lifeMs, byToken, UserGroups.NONE);
            }

            LoggedIn(String user, byte[] message) {
                this(user, message, 0);
            }

            LoggedIn(String user, byte[] message, long lifeMs) {
                this(user, message, lifeMs, false);
            }

            @Override
            public String toString() {
                return "LoggedIn";
            }
        }

        /**
         * The client is not let in.
         *
         * @param forClient the error message for the client; it must not reveal secrets, such as which users exist
         * @param forLog the reason for this node's log, without passwords
         */
        record Refused(String forClient, String forLog) implements Step {
            Refused(String forClient) {
                this(forClient, forClient);
            }
        }
    }

    /**
     * The one answer to all wrong names and passwords. Only the log tells them apart. It leaves out an unknown name,
     * which may be a password in the wrong field.
     *
     * @param whyUnknown the reason for the log if the name is unknown
     */
    static Step.Refused wrongCredentials(SaslMechanism mechanism, String user, boolean isKnown, String whyUnknown) {
        // Made for unknown users too, so that both refusals take the same time.
        String wrongPassword = "the password of " + LogText.quoted(user) + " is wrong";
        return new Step.Refused(
                "Authentication failed: the user name or the password is wrong for " + mechanism.saslName(),
                mechanism.saslName() + ": " + (isKnown ? wrongPassword : whyUnknown));
    }
}
