package io.ottla.tools.csv;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.ottla.broker.text.FileText;
import io.ottla.broker.text.NotTextException;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Lines;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.input.ProxyReader;

/** Cuts an input into rows of cells. A cell is null if it is empty and has no quotes. */
final class CsvRows {
    private static final int ROW_LENGTH_MAX = 16 << 20;
    private static final int CELLS_MAX = 1 << 16;
    private static final int FIRST_ROW_LENGTH_MAX = 1 << 20;
    private static final Pattern SEPARATOR_LINE =
            Pattern.compile("\"?sep=([^\"])\"?\\1*\\s*", Pattern.CASE_INSENSITIVE);

    private final Optional<Character> separator;
    private final Iterator<List<String>> rows;

    /** True if a blank follows each separator of the first row, as in a file that is typed by hand. */
    private final boolean isPadded;

    private long skippedLines;
    private long lineNumber;
    private int lastCharacter = '\n';

    CsvRows(InputStream in, Arguments options) throws IOException {
        BufferedReader text = new BufferedReader(watched(Lines.readerOf(in, charsetOf(options))));
        text.mark(1);
        if (text.read() != '\uFEFF') {
            text.reset();
        }
        long linesToSkip = options.count(CsvOptions.SKIP_LINES).orElse(0);
        Optional<Character> stated = Separator.givenIn(options);
        String first = firstRowOf(text, linesToSkip);
        Matcher hint = SEPARATOR_LINE.matcher(first);
        if (hint.matches()) {
            stated = stated.or(() -> Optional.of(hint.group(1).charAt(0)));
            first = firstRowOf(text, skippedLines + 1);
        }
        check(first, skippedLines + 1);
        separator = stated.isPresent() ? stated : Separator.shownBy(first);
        String between = String.valueOf(separator.orElse(','));
        String unquoted = first.replaceAll("\"[^\"]*+\"", "\"");
        isPadded = !options.has(CsvOptions.EXACT)
                && unquoted.contains(between + " ")
                && !unquoted.replace(between + " ", "").contains(between);
        rows = CsvReader.builder()
                .fieldSeparator(between)
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .allowUnclosedQuote(false)
                .trimWhitespacesAroundQuotes(isPadded)
                .maxBufferSize(ROW_LENGTH_MAX)
                .build(new Cells(), text)
                .iterator();
    }

    private static Charset charsetOf(Arguments options) {
        String name = options.valueOr(CsvOptions.ENCODING, "UTF-8");
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException unknown) {
            throw new WrongUseException("--encoding takes a name such as windows-1252, and not '" + name + "'");
        }
    }

    private Reader watched(Reader reader) {
        return new ProxyReader(reader) {
            @Override
            public int read(char[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                lastCharacter = count > 0 ? buffer[offset + count - 1] : lastCharacter;
                return count;
            }
        };
    }

    /** Skips lines until this many are skipped, and then the empty ones. The returned row stays unread. */
    private String firstRowOf(BufferedReader text, long linesToSkip) throws IOException {
        while (true) {
            text.mark(FIRST_ROW_LENGTH_MAX + 1);
            StringBuilder row = new StringBuilder();
            boolean isQuoted = false;
            int next = text.read();
            for (;
                    next >= 0 && row.length() < FIRST_ROW_LENGTH_MAX && (isQuoted || (next != '\n' && next != '\r'));
                    next = text.read()) {
                isQuoted ^= next == '"';
                row.append((char) next);
            }
            text.reset();
            boolean isEmpty = row.toString().matches("[\\s,;]*");
            if ((next < 0 && row.isEmpty()) || (skippedLines >= linesToSkip && !isEmpty)) {
                return row.toString();
            }
            text.readLine();
            skippedLines++;
        }
    }

    /** Empty if neither an option nor the first row shows one. */
    Optional<Character> separator() {
        return separator;
    }

    /** The line at which the last row begins. */
    long lineNumber() {
        return skippedLines + lineNumber;
    }

    /** At the end, tells if the last row had a line end. */
    boolean hasLineEnd() {
        return lastCharacter == '\n' || lastCharacter == '\r';
    }

    /** Empty at the end. */
    Optional<List<String>> next() throws IOException {
        List<String> row;
        try {
            if (!rows.hasNext()) {
                return Optional.empty();
            }
            row = rows.next();
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        } catch (CsvParseException malformed) {
            throw malformed.getCause() instanceof FailedException refusal
                    ? refusal
                    : new FailedException("a cell in quotes does not end properly. Its closing quote must stand before"
                            + " a separator or a line end, and a quote within it must be doubled");
        }
        for (String cell : row) {
            check(cell == null ? "" : cell, lineNumber());
        }
        return Optional.of(row);
    }

    private static void check(String text, long lineNumber) throws IOException {
        if (lineNumber == 1 && text.startsWith("PK\3\4")) {
            throw new IOException("it is a workbook or a ZIP archive; save the sheet as CSV");
        }
        try {
            FileText.checkLine(text, lineNumber);
        } catch (NotTextException refused) {
            throw new IOException(
                    refused.getReason() + ", or name its encoding, as in --encoding windows-1252", refused);
        }
    }

    private final class Cells extends AbstractBaseCsvCallbackHandler<List<String>> {
        private List<String> cells;
        private long length;

        @Override
        protected void handleBegin(long line) {
            lineNumber = line;
            cells = new ArrayList<>();
            length = 0;
        }

        @Override
        protected void handleField(int index, char[] buffer, int offset, int count, boolean isQuoted) {
            length += count;
            if (index == CELLS_MAX || length > ROW_LENGTH_MAX) {
                throw new FailedException(
                        "the row has more than " + CELLS_MAX + " cells or " + ROW_LENGTH_MAX + " characters");
            }
            String cell = new String(buffer, offset, count);
            String meant = isPadded && !isQuoted ? cell.strip() : cell;
            cells.add(meant.isEmpty() && !isQuoted ? null : meant);
        }

        @Override
        protected void handleEmpty() {
            cells.add(null);
        }

        @Override
        protected List<String> buildRecord() {
            return cells;
        }
    }
}
