package io.ottla.broker.security.sasl;

/**
 * The client's side of one login with one mechanism, when this node connects to another node. For use by one thread.
 */
public interface SaslClient {

    /** The server has broken the protocol, or has not proved that it knows the password. The message is safe to log. */
    final class LoginException extends Exception {
        private static final long serialVersionUID = 1L;

        public LoginException(String message) {
            super(message, null, false, false);
        }
    }

    /** The first message. */
    byte[] begin();

    /** True when the login is complete, so that nothing more is to be sent. */
    boolean isComplete();

    /** Takes the server's next message. Returns the answer, which is not sent if the login {@link #isComplete}. */
    byte[] answer(byte[] message) throws LoginException;
}
