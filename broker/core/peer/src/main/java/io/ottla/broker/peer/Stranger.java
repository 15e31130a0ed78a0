package io.ottla.broker.peer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Recognises servers that are no brokers, by the first four bytes of their answer. */
final class Stranger {
    private static final int TLS_ALERT = 0x15;
    private static final int TLS_HANDSHAKE = 0x16;
    private static final int TLS_MAJOR_VERSION = 3;

    private Stranger() {}

    static String describe(int firstBytes) {
        byte[] bytes = ByteBuffer.allocate(Integer.BYTES).putInt(firstBytes).array();
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        if (text.equals("HTTP")) {
            return "it speaks HTTP";
        }
        if ((bytes[0] == TLS_ALERT || bytes[0] == TLS_HANDSHAKE) && bytes[1] == TLS_MAJOR_VERSION) {
            return "it expects TLS";
        }
        boolean isText = text.chars().allMatch(character -> character >= ' ' && character <= '~');
        return isText
                ? "it is no broker: its response begins with \"" + text + "\""
                : "it is no broker: its response begins with the bytes " + String.format("%08x", firstBytes);
    }
}
