package io.ottla.broker.text;

/**
 * Decodes untrusted base64 (RFC 4648). The JDK's decoder is not safe for this: in some releases it writes beyond its
 * output on processors with AVX-512 (CVE-2026-114938).
 */
public final class Base64Text {
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    private static final String URL_ALPHABET = ALPHABET.replace('+', '-').replace('/', '_');

    private Base64Text() {}

    /** Decodes a text with its padding. */
    public static byte[] decode(String text) throws InvalidBase64Exception {
        int padding = text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0;
        if (text.length() % 4 != 0) {
            throw new InvalidBase64Exception();
        }
        return decode(text.substring(0, text.length() - padding), ALPHABET);
    }

    /** Decodes the form for URLs, which has no padding. */
    public static byte[] decodeUrl(String text) throws InvalidBase64Exception {
        return decode(text, URL_ALPHABET);
    }

    private static byte[] decode(String text, String alphabet) throws InvalidBase64Exception {
        if (text.length() % 4 == 1) {
            throw new InvalidBase64Exception();
        }
        byte[] bytes = new byte[(int) (text.length() * 3L / 4)];
        int bits = 0;
        int bitCount = 0;
        int written = 0;
        for (int i = 0; i < text.length(); i++) {
            int value = alphabet.indexOf(text.charAt(i));
            if (value < 0) {
                throw new InvalidBase64Exception();
            }
            bits = bits << 6 | value;
            bitCount += 6;
            if (bitCount >= Byte.SIZE) {
                bitCount -= Byte.SIZE;
                bytes[written++] = (byte) (bits >> bitCount);
            }
        }
        return bytes;
    }
}
