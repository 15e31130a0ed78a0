package io.ottla.broker.node.format;

import io.ottla.broker.config.NodeSettings;
import io.ottla.broker.config.SettingsException;
import io.ottla.controller.image.OctetString;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.image.SecurityImage.ScramCredential;
import io.ottla.controller.image.SecurityImage.ScramUser;
import io.ottla.controller.record.VersionedRecord;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/** A user that can log in by SCRAM from the first start of a cluster on. */
public record FirstUser(ScramUser user, ScramCredential credential) {
    private static final String OPTION = "--add-scram";
    private static final String FORM = OPTION + " has the form 'SCRAM-SHA-256=[name=USER,password=PASSWORD]'";
    private static final int SALT_BYTES = 16;
    private static final int SALT_RADIX = 36;

    /**
     * Reads the value of {@code --add-scram}. It has a {@code name}, and either a {@code password} or a {@code
     * saltedpassword} with its {@code salt}. As in Kafka, the password prevails. The part {@code iterations} is optional.
     *
     * @param random draws the salt, if none is given
     * @throws SettingsException when the text is wrong. Its message quotes no secret
     */
    public static FirstUser parse(String text, RandomGenerator random) {
        int equals = text.indexOf('=');
        String parts = text.substring(equals + 1).strip();
        if (equals < 0 || !parts.startsWith("[") || !parts.endsWith("]")) {
            throw new SettingsException(FORM);
        }
        ScramMechanism mechanism = mechanism(text.substring(0, equals).strip());
        Map<String, String> given = parts(parts.substring(1, parts.length() - 1));
        String name = given.remove("name");
        String password = given.remove("password");
        String salted = given.remove("saltedpassword");
        String salt = given.remove("salt");
        int iterations = iterations(given.remove("iterations"));
        if (!given.isEmpty()) {
            // After a comma in a password, the rest looks like an unknown part. No message may show the rest.
            throw new SettingsException(
                    password == null
                            ? FORM + "; \"" + given.keySet().iterator().next() + "\" is unknown"
                            : FORM + "; there is an unknown part, and a password cannot have a comma");
        }
        if (name == null || name.isEmpty() || (password == null && salted == null)) {
            throw new SettingsException(FORM);
        }
        if (password == null && salt == null) {
            throw new SettingsException(OPTION + " needs the salt of the saltedpassword");
        }
        byte[] usedSalt = salt == null ? randomSalt(random) : base64("salt", salt);
        return new FirstUser(
                new ScramUser(mechanism.type(), name),
                password != null
                        ? mechanism.credential(usedSalt, password, iterations)
                        : mechanism.credential(octets(usedSalt), octets(base64("saltedpassword", salted)), iterations));
    }

    /** @param random draws the salt */
    public static FirstUser of(NodeSettings.NewUser user, RandomGenerator random) {
        return new FirstUser(
                new ScramUser(user.mechanism().type(), user.credentials().user()),
                user.mechanism()
                        .credential(randomSalt(random), user.credentials().password(), ScramMechanism.ITERATIONS_MIN));
    }

    private static ScramMechanism mechanism(String name) {
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            if (mechanism.saslName().equals(name)) {
                return mechanism;
            }
        }
        throw new SettingsException(OPTION + " knows only the mechanisms SCRAM-SHA-256 and SCRAM-SHA-512");
    }

    private static Map<String, String> parts(String text) {
        Map<String, String> parts = new LinkedHashMap<>();
        for (String part : text.replaceFirst(",+$", "").split(",", -1)) {
            int equals = part.indexOf('=');
            if (equals < 0) {
                throw new SettingsException(FORM);
            }
            String value = part.substring(equals + 1);
            boolean isQuoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
            parts.put(part.substring(0, equals).strip(), isQuoted ? value.substring(1, value.length() - 1) : value);
        }
        return parts;
    }

    private static int iterations(String text) {
        try {
            int iterations = text == null ? ScramMechanism.ITERATIONS_MIN : Integer.parseInt(text.strip());
            if (iterations >= ScramMechanism.ITERATIONS_MIN && iterations <= ScramMechanism.ITERATIONS_MAX) {
                return iterations;
            }
        } catch (NumberFormatException noNumber) {
            // Refused below, like a number out of range.
        }
        throw new SettingsException(OPTION + " allows " + ScramMechanism.ITERATIONS_MIN + " to "
                + ScramMechanism.ITERATIONS_MAX + " iterations, not \"" + text + "\"");
    }

    /** The salt is text, like that of Kafka's tools. */
    private static byte[] randomSalt(RandomGenerator random) {
        byte[] bytes = new byte[SALT_BYTES];
        random.nextBytes(bytes);
        return new BigInteger(1, bytes).toString(SALT_RADIX).getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] base64(String part, String text) {
        try {
            byte[] bytes = Base64.getDecoder().decode(text);
            if (bytes.length > 0) {
                return bytes;
            }
        } catch (IllegalArgumentException noBase64) {
            // Refused below, like an empty text.
        }
        throw new SettingsException(OPTION + " needs its " + part + " in base64");
    }

    private static OctetString octets(byte[] bytes) {
        return OctetString.copyOf(ByteBuffer.wrap(bytes));
    }

    VersionedRecord toRecord() {
        return new VersionedRecord(credential.toRecord(user), 0);
    }
}
