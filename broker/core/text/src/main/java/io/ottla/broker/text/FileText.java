package io.ottla.broker.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Decodes a settings file in UTF-8, UTF-16 or UTF-32, with or without a byte-order mark. Bytes that cannot be decoded
 * become {@link #UNDECODABLE}. {@code PropertiesFile} then reports their line.
 *
 * <p>Text copied from a web page or a dialog may contain invisible characters and special blanks. Invisible characters
 * are removed, and special blanks become plain ones. An escape such as {@code \}{@code u00a0} keeps the special blank.
 */
public final class FileText {
    public static final char UNDECODABLE = '\uFFFD';

    /** Far more than any settings file needs. */
    private static final int MAX_BYTES = 1 << 24;

    /** The character that DOS programs put at the end of a text. */
    private static final char END_OF_FILE = 0x1A;

    private static final char NEXT_LINE = 0x85;
    private static final char NON_JOINER = 0x200C;
    private static final char JOINER = 0x200D;

    private FileText() {}

    /** @throws IOException when the file is too large or cannot be read */
    public static String read(Path file) throws IOException {
        return plain(readVerbatim(file));
    }

    /** Like {@link #read}, but keeps invisible characters and special blanks. */
    public static String readVerbatim(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return readVerbatim(in);
        }
    }

    public static String readVerbatim(InputStream in) throws IOException {
        return decodeVerbatim(bytes(in));
    }

    /** @throws IOException when the input is too large or cannot be read */
    public static byte[] bytes(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new IOException("it is too large for a settings file");
        }
        return bytes;
    }

    /** Like {@link #decode}, but keeps invisible characters and special blanks. */
    public static String decodeVerbatim(byte[] bytes) {
        return new String(bytes, encoding(bytes));
    }

    public static String decode(byte[] bytes) {
        return plain(decodeVerbatim(bytes));
    }

    /** Removes invisible characters, and turns special blanks and line ends into plain ones. */
    public static String plain(String text) {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == END_OF_FILE) {
            end--;
        }
        StringBuilder plain = new StringBuilder(end);
        for (int i = 0; i < end; i++) {
            append(text.charAt(i), plain);
        }
        return plain.toString();
    }

    /**
     * Detects the encoding by the byte-order mark. Without a mark, it looks for zero bytes in the first character,
     * which is always ASCII in a settings file.
     */
    private static Charset encoding(byte[] bytes) {
        int first = 0;
        for (int i = 0; i < Integer.BYTES; i++) {
            first = first << Byte.SIZE | (i < bytes.length ? bytes[i] & 0xFF : 0xFF);
        }
        if (first == 0xFFFE0000 || (first & 0x00FFFFFF) == 0) {
            return Charset.forName("UTF-32LE");
        }
        if (first == 0x0000FEFF || (first & 0xFFFFFF00) == 0) {
            return Charset.forName("UTF-32BE");
        }
        int pair = first >>> Short.SIZE;
        if (pair == 0xFFFE || (pair & 0x00FF) == 0) {
            return StandardCharsets.UTF_16LE;
        }
        if (pair == 0xFEFF || (pair & 0xFF00) == 0) {
            return StandardCharsets.UTF_16BE;
        }
        return StandardCharsets.UTF_8;
    }

    private static void append(char character, StringBuilder plain) {
        if (character < NEXT_LINE) {
            plain.append(character);
            return;
        }
        switch (Character.getType(character)) {
            case Character.SPACE_SEPARATOR -> plain.append(' ');
            case Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> plain.append('\n');
            case Character.FORMAT -> {
                // Some languages need these two characters to spell words.
                if (character == JOINER || character == NON_JOINER) {
                    plain.append(character);
                }
            }
            default -> plain.append(character == NEXT_LINE ? '\n' : character);
        }
    }
}
