package io.ottla.broker.net.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;

/** Writes DER, the binary form of keys and certificates. Each element has a tag, a length and a content. */
public final class Der {
    private static final int BOOLEAN = 0x01;
    private static final int INTEGER = 0x02;
    private static final int BITS = 0x03;
    private static final int OCTETS = 0x04;
    private static final int NULL = 0x05;
    private static final int OBJECT = 0x06;
    private static final int SHORT_TIME = 0x17;
    private static final int LONG_TIME = 0x18;
    private static final int SEQUENCE = 0x30;

    /** Marks a tag that has a number instead of a type, such as {@code [0]}. */
    private static final int BY_PLACE = 0x80;

    private static final int COMPOUND = 0x20;

    /** From this year on, certificates write years with four digits instead of two. */
    private static final int FIRST_LONG_YEAR = 2050;

    /** An object identifier has its first two numbers in one byte. For example, 2.5 becomes 2 * 40 + 5. */
    private static final int FIRST_ARC = 40;

    private static final int SEVEN_BITS = 0x7f;

    /**
     * The highest bit of a byte. In an object identifier, it means that the number goes on in the next byte. In the
     * first byte of a length, it means that the length is in the next bytes. The other seven bits count these bytes.
     */
    private static final int MORE = 0x80;

    private Der() {}

    public static byte[] sequence(byte[]... parts) {
        return element(SEQUENCE, parts);
    }

    public static byte[] octets(byte[]... parts) {
        return element(OCTETS, parts);
    }

    public static byte[] integer(BigInteger value) {
        return element(INTEGER, value.toByteArray());
    }

    public static byte[] nothing() {
        return element(NULL);
    }

    public static byte[] yes() {
        return element(BOOLEAN, new byte[] {(byte) 0xff});
    }

    /** @param unused the number of bits at the end that do not count */
    public static byte[] bits(int unused, byte... content) {
        return element(BITS, new byte[] {(byte) unused}, content);
    }

    /** An object identifier, such as 2.5.29.17. */
    public static byte[] object(String dotted) {
        String[] arcs = dotted.split("\\.", -1);
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.write(FIRST_ARC * Integer.parseInt(arcs[0]) + Integer.parseInt(arcs[1]));
        for (int i = 2; i < arcs.length; i++) {
            int arc = Integer.parseInt(arcs[i]);
            for (int shift = Integer.SIZE / 7 * 7; shift > 0; shift -= 7) {
                if (arc >> shift != 0) {
                    content.write(MORE | ((arc >> shift) & SEVEN_BITS));
                }
            }
            content.write(arc & SEVEN_BITS);
        }
        return element(OBJECT, content.toByteArray());
    }

    public static byte[] time(Instant at) {
        ZonedDateTime utc = at.atZone(ZoneOffset.UTC);
        boolean isShort = utc.getYear() < FIRST_LONG_YEAR;
        String text = DateTimeFormatter.ofPattern(isShort ? "yyMMddHHmmss'Z'" : "yyyyMMddHHmmss'Z'")
                .format(utc);
        return element(isShort ? SHORT_TIME : LONG_TIME, text.getBytes(StandardCharsets.US_ASCII));
    }

    /** The element {@code [number]} with plain content. */
    public static byte[] numbered(int number, byte[] content) {
        return element(BY_PLACE | number, content);
    }

    /** The element {@code [number]} around other elements. */
    public static byte[] around(int number, byte[]... elements) {
        return element(BY_PLACE | COMPOUND | number, elements);
    }

    public static byte[] join(byte[]... parts) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            joined.writeBytes(part);
        }
        return joined.toByteArray();
    }

    private static byte[] element(int tag, byte[]... parts) {
        byte[] body = join(parts);
        byte[] length = BigInteger.valueOf(body.length).toByteArray();
        int sign = length.length > 1 && length[0] == 0 ? 1 : 0;
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        if (body.length > Byte.MAX_VALUE) {
            element.write(MORE | (length.length - sign));
        }
        element.write(length, sign, length.length - sign);
        element.writeBytes(body);
        return element.toByteArray();
    }
}
