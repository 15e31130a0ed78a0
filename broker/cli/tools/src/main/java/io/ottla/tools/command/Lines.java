package io.ottla.tools.command;

import io.ottla.broker.text.FileText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Reads the lines of a stream as they arrive, decoded by {@link FileText}. Lines end with LF or CRLF. A CR alone ends a
 * line only in a text without LF.
 */
public final class Lines {
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final byte[] GZIP_START = {0x1f, (byte) 0x8b};

    /** A text counts as one without LF if this many characters at its beginning have none. */
    private static final int LOOK_AHEAD_MAX = 1 << 20;

    private final Reader reader;
    private final int lengthMax;
    private char[] buffer = new char[1 << 15];
    private int position;
    private int limit;
    private boolean isDrained;
    private boolean endsAtReturn;
    private boolean followsReturn;
    private long number;

    /** A read on another thread, which owns the buffer until it is done. */
    private FutureTask<Boolean> filling;

    /** @param lengthMax the most characters of a line */
    public Lines(InputStream in, int lengthMax) throws IOException {
        this.reader = readerOf(in, StandardCharsets.UTF_8);
        this.lengthMax = lengthMax;
    }

    /**
     * Returns the text of an input. Pass its pieces to {@link FileText#checkLine}.
     *
     * @param unmarked the encoding of an input without a byte order mark
     */
    public static Reader readerOf(InputStream in, Charset unmarked) throws IOException {
        InputStream bytes = new BufferedInputStream(in);
        // Two bytes tell UTF-16 from UTF-8. A terminal may send no more, if the first line is short.
        int markBytes = unmarked.equals(StandardCharsets.UTF_8) ? 2 : 3;
        bytes.mark(markBytes);
        byte[] start = bytes.readNBytes(markBytes);
        bytes.reset();
        if (Arrays.equals(Arrays.copyOf(start, GZIP_START.length), GZIP_START)) {
            throw new IOException("it is compressed with gzip; unpack it first, for example by 'gzip -dc'");
        }
        return new InputStreamReader(bytes, FileText.decoderFor(start, unmarked));
    }

    /** The number of the last line, from 1. */
    public long number() {
        return number;
    }

    /** Empty at the end. Any line may begin with a byte order mark, as after {@code cat} of several files. */
    public Optional<String> next() throws IOException {
        if (filling != null) {
            awaitFilling(Long.MAX_VALUE);
        }
        if (number == 0 && limit == 0) {
            endsAtReturn = hasOnlyReturns();
        }
        if (endsAtReturn && followsReturn && fill() && buffer[position] == '\n') {
            position++;
        }
        if (!fill()) {
            return Optional.empty();
        }
        number++;
        String line = piece();
        if (position == limit) {
            line = completed(line);
        }
        followsReturn = position < limit && buffer[position++] == '\r';
        if (line.endsWith("\r")) {
            followsReturn = true;
            line = line.substring(0, line.length() - 1);
        }
        checkLength(line.length());
        FileText.checkLine(line, number);
        return Optional.of(line.startsWith(BYTE_ORDER_MARK) ? line.substring(1) : line);
    }

    /** False if the input has ended within the last line. */
    public boolean hasLineEnd() {
        return limit >= 0 || followsReturn;
    }

    /** Returns the text after the last line, as far as it has been read. It never waits for input. */
    public String readAhead() {
        return position < limit ? new String(buffer, position, limit - position) : "";
    }

    /** Tells if more text has arrived. */
    public boolean isReady() throws IOException {
        return position < limit || reader.ready();
    }

    /** Tells if more text, or the end, arrives in this time. After false, only {@link #next} may be called. */
    public boolean isReadyWithin(long nanos) throws IOException {
        if (isReady()) {
            return true;
        }
        filling = new FutureTask<>(this::fill);
        Thread.ofPlatform().daemon().start(filling);
        return awaitFilling(nanos);
    }

    private boolean awaitFilling(long nanos) throws IOException {
        try {
            filling.get(nanos, TimeUnit.NANOSECONDS);
            filling = null;
            return true;
        } catch (TimeoutException pause) {
            return false;
        } catch (ExecutionException failure) {
            throw new IOException(failure.getCause().getMessage(), failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Fills the buffer up to the first LF. Returns true if it finds a CR, but no LF. */
    private boolean hasOnlyReturns() throws IOException {
        boolean hasReturn = false;
        for (int at = 0; at < LOOK_AHEAD_MAX && (at < limit || readMore()); at++) {
            if (buffer[at] == '\n') {
                return false;
            }
            hasReturn |= buffer[at] == '\r';
        }
        return hasReturn;
    }

    private boolean readMore() throws IOException {
        if (limit == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * limit);
        }
        int count = reader.read(buffer, limit, buffer.length - limit);
        isDrained = count < 0;
        limit += Math.max(0, count);
        return !isDrained;
    }

    private String completed(String first) throws IOException {
        StringBuilder line = new StringBuilder(first);
        while (position == limit && fill()) {
            checkLength(line.append(piece()).length());
        }
        return line.toString();
    }

    /** Takes the buffer's characters up to the next line end. */
    private String piece() {
        int start = position;
        int end = start;
        while (end < limit && buffer[end] != '\n' && (buffer[end] != '\r' || !endsAtReturn)) {
            end++;
        }
        position = end;
        return new String(buffer, start, end - start);
    }

    /** Returns false at the end of the input. */
    private boolean fill() throws IOException {
        if (position == limit && limit >= 0) {
            // A terminal would wait for a second Ctrl-D.
            limit = isDrained ? -1 : reader.read(buffer);
            position = Math.min(0, limit);
        }
        return position < limit;
    }

    private void checkLength(int length) throws IOException {
        if (length > lengthMax) {
            throw new IOException("line " + number + " has more than " + lengthMax + " characters");
        }
    }
}
