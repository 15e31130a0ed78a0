package io.ottla.broker.status.hot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.LogText;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * A record's key, in bounded memory.
 *
 * @param head the first bytes
 * @param size the size of the whole key; -1 for a record without one
 * @param checksum tells long keys with the same head apart
 */
record SampledKey(ByteBuffer head, int size, long checksum) {
    static final SampledKey NONE = of(null, -1);
    static final String NONE_TEXT = "(no key)";
    static final String EMPTY_TEXT = "\"\"";

    private static final int HEAD_BYTES = 128;

    /** @param key null if there is none, or if it was too large to unpack */
    static SampledKey of(ByteBuffer key, int size) {
        if (key == null) {
            return new SampledKey(ByteBuffer.allocate(0), Math.max(-1, size), 0);
        }
        byte[] head = new byte[Math.min(size, HEAD_BYTES)];
        key.get(key.position(), head);
        CRC32C checksum = new CRC32C();
        checksum.update(key.duplicate());
        return new SampledKey(ByteBuffer.wrap(head), size, checksum.getValue());
    }

    Optional<ByteBuffer> whole() {
        return head.remaining() == size ? Optional.of(head.asReadOnlyBuffer()) : Optional.empty();
    }

    /** The key in quotes if it is text, and otherwise in hexadecimal digits. Safe to print. */
    String text() {
        if (size < 0) {
            return NONE_TEXT;
        }
        boolean isWhole = head.remaining() == size;
        CharBuffer letters = CharBuffer.allocate(head.remaining());
        boolean isUtf8 =
                !UTF_8.newDecoder().decode(head.duplicate(), letters, isWhole).isError();
        String decoded = letters.flip().toString();
        // Small binary numbers are valid UTF-8, too. Their zero bytes give them away.
        String shown = isUtf8 && decoded.indexOf(0) < 0 ? quoted(decoded) : hexadecimal();
        return isWhole ? shown : shown + "... (" + size + " bytes)";
    }

    private String hexadecimal() {
        byte[] bytes = new byte[head.remaining()];
        head.get(0, bytes);
        return "0x" + HexFormat.of().formatHex(bytes);
    }

    private static String quoted(String text) {
        return text.codePoints().mapToObj(SampledKey::escaped).collect(Collectors.joining("", "\"", "\""));
    }

    private static String escaped(int codePoint) {
        String letter = Character.toString(codePoint);
        if (letter.equals("\"") || letter.equals("\\")) {
            return "\\" + letter;
        }
        return LogText.printable(letter).equals(letter) ? letter : "\\x{" + Integer.toHexString(codePoint) + "}";
    }
}
