package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Map;

/** PLAIN (RFC 4616): the client sends its name and password in one message. */
final class PlainServer implements SaslServer {
    private static final byte[] NO_MESSAGE = {};
    private static final int PARTS = 3;

    private final Map<String, String> passwords;

    /** @param passwords the password of each user */
    PlainServer(Map<String, String> passwords) {
        this.passwords = passwords;
    }

    /** @param message {@code [user to act for] NUL user NUL password} */
    @Override
    public Step step(byte[] message) {
        String text = new String(message, UTF_8);
        Step step = login(text);
        String decoded = decodedAgain(text);
        return step instanceof Step.Refused && !decoded.equals(text) && login(decoded) instanceof Step.LoggedIn user
                ? user
                : step;
    }

    /**
     * Decodes a text that was encoded in UTF-8 twice. Kafka's tools read their settings as ISO-8859-1, so a password
     * that was saved in UTF-8 arrives in this form. Kafka's brokers accept such a password too, because they misread
     * their own settings in the same way.
     */
    private static String decodedAgain(String text) {
        byte[] bytes = text.getBytes(ISO_8859_1);
        return new String(bytes, ISO_8859_1).equals(text) ? new String(bytes, UTF_8) : text;
    }

    private Step login(String message) {
        String[] parts = message.split("\0", PARTS + 1);
        if (parts.length != PARTS) {
            return new Step.Refused("Authentication failed: this is no message of PLAIN");
        }
        String actsFor = parts[0];
        String user = parts[1];
        if (user.isEmpty() || parts[2].isEmpty()) {
            return new Step.Refused("Authentication failed: PLAIN needs a user name and a password");
        }
        if (!actsFor.isEmpty() && !actsFor.equals(user)) {
            return new Step.Refused("Authentication failed: a user can act only for itself");
        }
        String expected = passwords.get(user);
        // Compares a password even for an unknown user. Otherwise a quick refusal would show that the user is unknown.
        boolean isRight = MessageDigest.isEqual(
                parts[2].getBytes(UTF_8), (expected == null ? parts[2] + "?" : expected).getBytes(UTF_8));
        return expected != null && isRight
                ? new Step.LoggedIn(user, NO_MESSAGE)
                : SaslServer.wrongCredentials(
                        SaslMechanism.PLAIN,
                        user,
                        expected != null,
                        "the listener's login module has no option user_NAME for its name");
    }
}
