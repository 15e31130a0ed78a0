package io.ottla.broker.data.share.flight;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Stands for a record's key, in little memory. Two long keys may pass for the same, and then only wait for each other.
 *
 * @param head the first bytes, one in each character
 * @param checksum of a longer key; otherwise 0
 */
public record RecordKey(String head, int size, int checksum) {
    /** Of a larger key, only the size counts. So no key has to be unpacked whole. */
    public static final int BYTES_MAX = 64 << 10;

    private static final int HEAD_BYTES = 64;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}\\x{FFFD}]");

    /** @param bytes may be null if the size is above {@link #BYTES_MAX} */
    public static RecordKey of(ByteBuffer bytes, int size) {
        if (size > BYTES_MAX) {
            return new RecordKey("", size, 0);
        }
        byte[] head = new byte[Math.min(size, HEAD_BYTES)];
        bytes.get(bytes.position(), head);
        CRC32C checksum = new CRC32C();
        if (size > HEAD_BYTES) {
            checksum.update(bytes.duplicate());
        }
        return new RecordKey(new String(head, StandardCharsets.ISO_8859_1), size, (int) checksum.getValue());
    }

    /** The key's beginning for people: as text if it is printable, and else in hexadecimal digits. */
    public String text() {
        byte[] bytes = head.getBytes(StandardCharsets.ISO_8859_1);
        boolean isCut = size > bytes.length;
        String text = new String(bytes, StandardCharsets.UTF_8);
        // The cut may have split the last character.
        text = isCut ? text.replaceFirst("\\x{FFFD}$", "") : text;
        return (UNPRINTABLE.matcher(text).find() ? "0x" + HexFormat.of().formatHex(bytes) : text)
                + (isCut ? "..." : "");
    }
}
