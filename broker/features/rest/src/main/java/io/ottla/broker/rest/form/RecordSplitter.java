package io.ottla.broker.rest.form;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Cuts a stream of JSON objects into portions of whole objects, as its bytes arrive. It only counts braces, and leaves
 * the syntax to the parser. A parser that waited for the bytes itself would hold them where no limit counts them.
 */
public final class RecordSplitter {
    /** A portion ends with the record in which it reaches this number of objects. */
    private static final int PORTION_OBJECTS = 2_000;

    private static final byte[] NOTHING = {};

    private final int recordBytesMax;

    /** {@code start <= scanned <= end}. The next portion begins at {@code start}. */
    private byte[] bytes = NOTHING;

    private int start;
    private int scanned;
    private int end;

    private int depth;
    private boolean isInString;
    private boolean isEscaped;
    private boolean hasEnded;
    private boolean hasHadPortion;

    public RecordSplitter(int recordBytesMax) {
        this.recordBytesMax = recordBytesMax;
    }

    /** Takes over more bytes. Earlier portions become invalid. */
    public void add(byte[] more) {
        int kept = end - start;
        if (kept == 0) {
            bytes = more;
            start = 0;
            scanned = 0;
            end = more.length;
            return;
        }
        if (end + more.length > bytes.length) {
            int needed = kept + more.length;
            bytes = Arrays.copyOfRange(bytes, start, start + Math.max(needed, Math.min(2 * kept, recordBytesMax)));
            scanned -= start;
            start = 0;
            end = kept;
        }
        System.arraycopy(more, 0, bytes, end, more.length);
        end += more.length;
    }

    /** No more bytes will come. An unfinished record then goes to the parser, which names the mistake. */
    public void end() {
        hasEnded = true;
    }

    /** True if all bytes have arrived, and all records are taken. */
    public boolean isDone() {
        skipBlanks();
        return hasEnded && start == end;
    }

    public int keptBytes() {
        return bytes.length;
    }

    /** Returns the next whole records; empty if there is none yet. */
    public Optional<ByteBuffer> next() {
        if (isDone() && !hasHadPortion) {
            throw JsonInput.emptyBody();
        }
        int cut = scan();
        if (cut == start && end - start > recordBytesMax) {
            throw new Problem(Problem.TOO_LARGE, "A record has at most " + recordBytesMax + " bytes of JSON");
        }
        cut = cut == start && hasEnded ? end : cut;
        if (cut == start) {
            return Optional.empty();
        }
        ByteBuffer portion = ByteBuffer.wrap(bytes, start, cut - start);
        start = cut;
        hasHadPortion = true;
        return Optional.of(portion);
    }

    private void skipBlanks() {
        while (start < end && isBlank(bytes[start])) {
            start++;
        }
        scanned = Math.max(scanned, start);
        if (start == end) {
            add(NOTHING);
        }
    }

    private static boolean isBlank(byte next) {
        return next == ' ' || next == '\n' || next == '\r' || next == '\t';
    }

    /** Returns the end of the last whole record, or {@code start}. */
    private int scan() {
        int cut = start;
        int objects = 0;
        while (scanned < end && (objects < PORTION_OBJECTS || cut == start || scanned > cut)) {
            byte next = bytes[scanned];
            if (depth == 0 && next != '{' && !isBlank(next)) {
                if (cut > start) {
                    break;
                }
                throw new Problem(
                        Problem.MALFORMED, "The body must consist of JSON objects, with only blanks between them");
            }
            scanned++;
            if (isInString) {
                isInString = isEscaped || next != '"';
                isEscaped = !isEscaped && next == '\\';
            } else if (next == '"') {
                isInString = true;
            } else if (next == '{') {
                depth++;
                objects++;
            } else if (next == '}' && --depth == 0) {
                cut = scanned;
            }
        }
        return cut;
    }
}
