package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.Base64Text;
import io.ottla.broker.text.InvalidBase64Exception;
import java.util.Base64;

/**
 * The texts that SCRAM exchanges (RFC 5802, section 5.1).
 *
 * <pre>
 *   client  n,,n=user,r=clientNonce            server  r=clientNonceserverNonce,s=salt,i=iterations
 *   client  c=biws,r=bothNonces,p=proof        server  v=signature
 * </pre>
 *
 * <p>{@code biws} is the header {@code n,,} of the client's first message in Base64.
 */
final class ScramMessages {
    private ScramMessages() {}

    /** A message that does not have the form of RFC 5802. */
    static final class InvalidScramException extends Exception {
        private static final long serialVersionUID = 1L;

        InvalidScramException() {
            super("no valid message of SCRAM", null, false, false);
        }
    }

    /**
     * A client's first message.
     *
     * @param header the part before {@code bare}. The client repeats the header in its last message
     * @param bare the part that is signed
     * @param actsFor the user that the client wants to act for; empty for itself
     * @param extensions further attributes, which servers may ignore; empty if there are none
     */
    record ClientFirst(String header, String bare, String actsFor, String user, String nonce, String extensions) {

        static ClientFirst read(byte[] message) throws InvalidScramException {
            String text = new String(message, UTF_8);
            int firstComma = text.indexOf(',');
            int secondComma = text.indexOf(',', firstComma + 1);
            // "p" would bind the login to the TLS connection. This is not supported.
            if (firstComma != 1 || secondComma < 0 || "ny".indexOf(text.charAt(0)) < 0) {
                throw new InvalidScramException();
            }
            String actsFor = text.substring(firstComma + 1, secondComma);
            String bare = text.substring(secondComma + 1);
            String[] attributes = bare.split(",", 3);
            if (attributes.length < 2) {
                throw new InvalidScramException();
            }
            return new ClientFirst(
                    text.substring(0, secondComma + 1),
                    bare,
                    actsFor.isEmpty() ? "" : name(value(actsFor, 'a')),
                    name(value(attributes[0], 'n')),
                    value(attributes[1], 'r'),
                    attributes.length == 3 ? attributes[2] : "");
        }

        /** True if the name and password are those of a delegation token (KIP-48). */
        boolean asksForToken() {
            return ("," + extensions + ",").contains(",tokenauth=true,");
        }

        @Override
        public String toString() {
            return "ClientFirst";
        }
    }

    /**
     * A client's last message.
     *
     * @param withoutProof the part that is signed
     */
    record ClientFinal(String withoutProof, byte[] header, String nonce, byte[] proof) {

        static ClientFinal read(byte[] message, int proofBytes) throws InvalidScramException {
            String text = new String(message, UTF_8);
            int end = text.lastIndexOf(",p=");
            if (end < 0) {
                throw new InvalidScramException();
            }
            String withoutProof = text.substring(0, end);
            String[] attributes = withoutProof.split(",", 3);
            if (attributes.length < 2) {
                throw new InvalidScramException();
            }
            byte[] proof = decode(text.substring(end + ",p=".length()));
            if (proof.length != proofBytes) {
                throw new InvalidScramException();
            }
            return new ClientFinal(withoutProof, decode(value(attributes[0], 'c')), value(attributes[1], 'r'), proof);
        }

        @Override
        public String toString() {
            return "ClientFinal";
        }
    }

    /** A server's first message. */
    record ServerFirst(String nonce, byte[] salt, int iterations) {

        static ServerFirst read(byte[] message) throws InvalidScramException {
            String[] attributes = new String(message, UTF_8).split(",", 4);
            if (attributes.length < 3) {
                throw new InvalidScramException();
            }
            try {
                return new ServerFirst(
                        value(attributes[0], 'r'),
                        decode(value(attributes[1], 's')),
                        Integer.parseInt(value(attributes[2], 'i')));
            } catch (NumberFormatException e) {
                throw new InvalidScramException();
            }
        }

        byte[] write() {
            return ("r=" + nonce + ",s=" + encode(salt) + ",i=" + iterations).getBytes(UTF_8);
        }

        @Override
        public String toString() {
            return "ServerFirst";
        }
    }

    /** Returns the value of an attribute of the form {@code letter=value}. The value must not be empty. */
    static String value(String attribute, char letter) throws InvalidScramException {
        if (attribute.length() < 3 || attribute.charAt(0) != letter || attribute.charAt(1) != '=') {
            throw new InvalidScramException();
        }
        return attribute.substring(2);
    }

    /** Encodes comma and equals sign in a user's name. */
    static String escaped(String name) {
        return name.replace("=", "=3D").replace(",", "=2C");
    }

    private static String name(String escaped) throws InvalidScramException {
        StringBuilder name = new StringBuilder(escaped.length());
        for (int i = 0; i < escaped.length(); i++) {
            if (escaped.charAt(i) != '=') {
                name.append(escaped.charAt(i));
            } else if (escaped.startsWith("=2C", i)) {
                name.append(',');
                i += 2;
            } else if (escaped.startsWith("=3D", i)) {
                name.append('=');
                i += 2;
            } else {
                throw new InvalidScramException();
            }
        }
        return name.toString();
    }

    static String encode(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    static byte[] decode(String text) throws InvalidScramException {
        try {
            return Base64Text.decode(text);
        } catch (InvalidBase64Exception e) {
            throw new InvalidScramException();
        }
    }
}
