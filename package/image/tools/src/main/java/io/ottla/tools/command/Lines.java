package io.ottla.tools.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/** The lines of a text as editors and shells save it: UTF-8, or UTF-16 after a byte order mark, with any line ending. */
public final class Lines {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** Marks malformed bytes, so that their line is known. Half a surrogate pair cannot come from valid ones. */
    private static final char MALFORMED = Character.MAX_LOW_SURROGATE;

    private final Reader reader;
    private final int lengthMax;
    private boolean followsReturn;
    private long number;

    /** @param lengthMax the most characters of a line */
    public Lines(InputStream in, int lengthMax) throws IOException {
        PushbackInputStream bytes = new PushbackInputStream(in, 2);
        byte[] start = bytes.readNBytes(2);
        bytes.unread(start);
        Charset charset =
                HexFormat.of().formatHex(start).matches("fffe|feff") ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        reader = new BufferedReader(new InputStreamReader(
                bytes,
                charset.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(MALFORMED))));
        this.lengthMax = lengthMax;
    }

    /** The number of the last line, from 1. */
    public long number() {
        return number;
    }

    /** Empty at the end. Any line may begin with a byte order mark, as after {@code cat} of several files. */
    public Optional<String> next() throws IOException {
        int letter = reader.read();
        if (followsReturn && letter == '\n') {
            letter = reader.read();
        }
        if (letter < 0) {
            return Optional.empty();
        }
        number++;
        StringBuilder line = new StringBuilder();
        for (; letter >= 0 && letter != '\n' && letter != '\r'; letter = reader.read()) {
            if (line.append((char) letter).length() > lengthMax) {
                throw new IOException("line " + number + " has more than " + lengthMax + " characters");
            }
        }
        followsReturn = letter == '\r';
        if (line.codePoints().anyMatch(point -> point == MALFORMED || point == 0)) {
            throw new IOException("line " + number + " is not text in UTF-8; save the file in that encoding");
        }
        return Optional.of(line.substring(line.indexOf(BYTE_ORDER_MARK) == 0 ? 1 : 0));
    }
}
