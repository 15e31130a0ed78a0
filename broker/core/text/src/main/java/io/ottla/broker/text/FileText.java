package io.ottla.broker.text;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Turns the bytes of a user's file into text. A file is in UTF-8, or in the encoding that its byte order mark names, as
 * Notepad and PowerShell write it. Other bytes are refused.
 */
public final class FileText {
    /** The character that Java puts in place of bytes that it cannot decode, as in a variable or at a prompt. */
    public static final char UNDECODABLE = '\uFFFD';

    /** Stands for malformed bytes until their line is known. Valid bytes never give half a surrogate pair. */
    private static final char MALFORMED = Character.MAX_LOW_SURROGATE;

    /** Far more than any settings file needs. */
    private static final int BYTES_MAX = 1 << 24;

    /** The character that DOS programs put at the end of a text. */
    private static final char END_OF_FILE = 0x1A;

    private static final char NEXT_LINE = 0x85;
    private static final char NON_JOINER = 0x200C;
    private static final char JOINER = 0x200D;

    private FileText() {}

    /** Like {@link #readVerbatim(Path)}, and makes the text {@linkplain #plain plain}. */
    public static String read(Path file) throws IOException {
        return plain(readVerbatim(file));
    }

    /**
     * Returns the text of a file, without byte order marks.
     *
     * @throws NotTextException with the name of the file
     * @throws IOException when the file is too large or cannot be read
     */
    public static String readVerbatim(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return readVerbatim(in);
        } catch (NotTextException e) {
            throw new NotTextException(file.toString(), e.getReason());
        }
    }

    public static String readVerbatim(InputStream in) throws IOException {
        return textOf(bytes(in));
    }

    /** @throws IOException when the input is too large or cannot be read */
    public static byte[] bytes(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX) {
            throw new IOException("it is too large for a settings file");
        }
        return bytes;
    }

    /** Returns the text without byte order marks. Any line may begin with one, as after {@code cat} of two files. */
    public static String textOf(byte[] bytes) throws NotTextException {
        String text = unchecked(bytes);
        Iterator<String> lines = text.lines().iterator();
        for (int number = 1; lines.hasNext(); number++) {
            checkLine(lines.next(), number);
        }
        return text.indexOf('\uFEFF') < 0 ? text : text.replaceAll("(?m)^\uFEFF+", "");
    }

    /** Returns plain text, and refuses nothing. It serves a search for ASCII in any bytes, such as for a PEM block. */
    public static String decode(byte[] bytes) {
        return plain(unchecked(bytes).replace(MALFORMED, UNDECODABLE));
    }

    private static String unchecked(byte[] bytes) {
        try {
            return decoderFor(bytes).decode(ByteBuffer.wrap(bytes)).toString();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Returns the decoder for an input that begins with these bytes. Pass each decoded line to {@link #checkLine}. */
    public static CharsetDecoder decoderFor(byte[] start) throws IOException {
        return decoderFor(start, StandardCharsets.UTF_8);
    }

    /** @param unmarked the encoding of an input without a byte order mark */
    public static CharsetDecoder decoderFor(byte[] start, Charset unmarked) throws IOException {
        try (BOMInputStream marked = BOMInputStream.builder()
                .setByteArray(start)
                .setByteOrderMarks(ByteOrderMark.UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)
                .get()) {
            Charset charset = marked.hasBOM() ? Charset.forName(marked.getBOMCharsetName()) : unmarked;
            return charset.newDecoder()
                    .onMalformedInput(CodingErrorAction.REPLACE)
                    .replaceWith(String.valueOf(MALFORMED));
        }
    }

    /** Refuses a decoded line if its bytes were malformed, or one of them was zero. */
    public static void checkLine(String line, long number) throws NotTextException {
        if (line.indexOf(0) >= 0) {
            throw new NotTextException(
                    null,
                    "line " + number + " has a zero byte, as binary data has, and UTF-16 without a byte order mark;"
                            + " save the file as text in UTF-8");
        }
        if (line.indexOf(MALFORMED) >= 0 && line.codePoints().anyMatch(point -> point == MALFORMED)) {
            throw new NotTextException(
                    null, "line " + number + " is not text in UTF-8; save the file in that encoding");
        }
    }

    /**
     * Removes invisible characters, and turns special blanks and line ends into plain ones. Text from a web page or a
     * dialog often has them.
     */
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
