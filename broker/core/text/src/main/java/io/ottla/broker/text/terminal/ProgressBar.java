package io.ottla.broker.text.terminal;

import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * One line that is redrawn in place, and fits the terminal's width. Without a terminal, the bar prints nothing. Call
 * {@link #clear} before anything else is printed, and at the end. The bar belongs to one thread.
 *
 * <pre>
 * [########------------]  42 %  1.2 GB of 2.9 GB copied
 * </pre>
 */
public final class ProgressBar {
    private static final long REDRAW_EVERY_MS = 100;
    private static final long MEASURE_EVERY_MS = 2_000;
    private static final int CELLS_MAX = 20;
    private static final int CELLS_MIN = 5;
    /** The brackets, the percentage and the blanks. */
    private static final int FRAME_COLUMNS = 10;
    /** The room that the bar leaves for the text. A bar that followed the text's length would jump. */
    private static final int TEXT_COLUMNS = 59;

    private final PrintStream stream;
    private final Terminal terminal;
    private final IntSupplier width;
    private final LongSupplier steadyMs;
    private long redrawAtMs = Long.MIN_VALUE;
    private long measureAtMs = Long.MIN_VALUE;
    private int columns;
    private int drawnColumns;

    /** @param terminal the destination of the stream */
    public ProgressBar(PrintStream stream, Terminal terminal) {
        this(stream, terminal, TerminalWidth::columns, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    ProgressBar(PrintStream stream, Terminal terminal, IntSupplier width, LongSupplier steadyMs) {
        this.stream = stream;
        this.terminal = terminal;
        this.width = width;
        this.steadyMs = steadyMs;
    }

    /**
     * Redraws the line, at most ten times a second.
     *
     * @param total in any unit; with 0, the total is unknown and the line has only the text
     */
    public void show(long done, long total, Supplier<String> text) {
        long nowMs = steadyMs.getAsLong();
        if (!terminal.isPresent() || nowMs < redrawAtMs) {
            return;
        }
        redrawAtMs = nowMs + REDRAW_EVERY_MS;
        if (nowMs >= measureAtMs) {
            measureAtMs = nowMs + MEASURE_EVERY_MS;
            // Some terminals begin a new line as soon as the last column is written.
            columns = width.getAsInt() - 1;
            drawnColumns = Math.min(drawnColumns, columns);
        }
        String words = SafeText.line(text.get());
        int cells = Math.clamp(columns - FRAME_COLUMNS - TEXT_COLUMNS, CELLS_MIN, CELLS_MAX);
        boolean hasBar = total > 0 && columns >= cells + FRAME_COLUMNS;
        int barColumns = hasBar ? cells + FRAME_COLUMNS : 0;
        words = TerminalWidth.truncate(words, columns - barColumns);
        int used = barColumns + TerminalWidth.of(words);
        String bar = hasBar ? bar(Math.clamp((double) done / total, 0, 1), cells) : "";
        write(bar + words + " ".repeat(Math.max(0, drawnColumns - used)));
        drawnColumns = used;
    }

    private String bar(double share, int cells) {
        int filled = (int) (share * cells);
        return "[" + terminal.paint(Colour.GREEN, "#".repeat(filled)) + "-".repeat(cells - filled)
                + String.format(Locale.ROOT, "] %3d %%  ", (int) (share * 100));
    }

    /** Erases the line, and leaves the cursor at its beginning. */
    public void clear() {
        if (drawnColumns > 0) {
            write(" ".repeat(drawnColumns) + "\r");
            drawnColumns = 0;
        }
    }

    private void write(String line) {
        stream.print("\r" + line);
        stream.flush();
    }
}
