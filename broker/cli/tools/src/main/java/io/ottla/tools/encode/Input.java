package io.ottla.tools.encode;

import io.ottla.registry.format.Limits;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Lines;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Cuts the input into records. Each begins on a line of its own, and JSON goes on until its brackets close. */
public final class Input implements Drafts {
    /** Holds a record of 16 MB in which each byte is escaped. */
    private static final int LINE_LENGTH_MAX = 128 << 20;

    // The limits of a preview.
    private static final int PREVIEW_RECORDS_MAX = 200;
    private static final int PREVIEW_LENGTH_MAX = 4 << 20;

    /** Held records wait this long in all for further lines, so that a source without an end gets through. */
    private static final Duration MERGE_WAIT_MAX = Duration.ofSeconds(3);

    /** How far the first line reaches. */
    public enum Extent {
        /** It is JSON with a bracket that is still open. */
        UNFINISHED,
        /** No other text has arrived. */
        ALONE,
        FOLLOWED
    }

    /** Tells what the pieces of the input stand for. */
    public interface Form {
        /** Tells if the record that begins with this line is JSON, which may go on in further lines. */
        boolean spansLines(String firstLine);

        /** Called once, with the first line. Tells if the input is a JSON array, whose elements then count as lines. */
        default boolean isArray(String firstLine, Extent extent) {
            return false;
        }

        /** Called once, before the first record, with its first line and the text that has arrived after that line. */
        default void begin(String firstLine, String following) {}

        /** Called for the last record, if the input has several lines and ends within a line. */
        default void endWithinLine(long lineNumber) {}

        /** Empty if the text stands for no record. */
        Optional<Draft> draftOf(String text);

        /** True if the records must be sorted by their offsets, which needs all of them in the heap. */
        default boolean isUnordered() {
            return false;
        }
    }

    private final Lines lines;
    private final Form form;
    private HeldDrafts held = new HeldDrafts();
    private Optional<Consumer<List<Draft>>> preview = Optional.empty();
    private Optional<ArrayElements> array = Optional.empty();
    private long lineNumber;
    private long length;
    private long waitedNanos;
    private boolean mergesPartitions;
    private boolean isReordered;

    public Input(InputStream in, Form form) {
        try {
            lines = new Lines(in, LINE_LENGTH_MAX);
        } catch (IOException unreadable) {
            throw new FailedException("cannot read the input: " + unreadable.getMessage());
        }
        this.form = form;
    }

    /** Shows the viewer the first records that were read from a topic, before any of them is passed on. */
    public Input withPreview(Consumer<List<Draft>> viewer) {
        preview = Optional.of(viewer);
        return this;
    }

    /** Puts the records of a key with several partitions into the order of time; see {@link HeldDrafts}. */
    public Input withMergedPartitions() {
        mergesPartitions = true;
        return this;
    }

    @Override
    public boolean isReordered() {
        return isReordered;
    }

    @Override
    public long lineNumber() {
        return lineNumber;
    }

    @Override
    public long forEach(Consumer<Draft> action) {
        long count = 0;
        long heldLength = 0;
        try {
            for (Optional<Draft> draft = next(action); draft.isPresent(); draft = next(action)) {
                count++;
                held.add(lineNumber, draft.get(), length - heldLength);
                heldLength = length;
                if (!form.isUnordered() && !isPreviewGrowing() && !isMergeGrowing()) {
                    release(action);
                }
            }
            if (form.isUnordered()) {
                held = held.byOffset();
                isReordered = true;
            }
            release(action);
            return count;
        } catch (FailedException refused) {
            throw new FailedException("line " + lineNumber + ": " + refused.getMessage());
        } catch (IOException unreadable) {
            throw new FailedException(unreadable.getMessage());
        }
    }

    /** Empty at the end. Before a bad line fails, the records of a preview are passed on. */
    private Optional<Draft> next(Consumer<Draft> action) throws IOException {
        try {
            for (Optional<String> line = nextPiece(); line.isPresent(); line = nextPiece()) {
                length += line.get().length();
                Optional<Draft> draft = line.get().isBlank() ? Optional.empty() : draftAt(line.get());
                if (draft.isPresent()) {
                    return draft;
                }
            }
            return Optional.empty();
        } catch (FailedException | IOException bad) {
            if (!form.isUnordered()) {
                release(action);
            }
            throw bad;
        }
    }

    /** Returns the next line, or the next element of an array. */
    private Optional<String> nextPiece() throws IOException {
        if (array.isEmpty()) {
            Optional<String> line = lines.next();
            if (lineNumber > 0
                    || line.isEmpty()
                    || line.get().isBlank()
                    || !form.isArray(line.get(), extentOf(line.get()))) {
                return line;
            }
            array = Optional.of(new ArrayElements(lines, line.get(), LINE_LENGTH_MAX));
        }
        try {
            return array.get().next();
        } catch (FailedException malformed) {
            lineNumber = array.get().lineNumber();
            throw malformed;
        }
    }

    private Extent extentOf(String firstLine) throws IOException {
        try (UnfinishedJson json = new UnfinishedJson()) {
            if (firstLine.stripLeading().startsWith("[") && json.continuesAfter(firstLine)) {
                return Extent.UNFINISHED;
            }
        }
        String following = lines.readAhead();
        return following.isBlank() && !(following.isEmpty() && lines.isReady()) ? Extent.ALONE : Extent.FOLLOWED;
    }

    /** A source that pauses, such as {@code ottla read --follow}, ends the preview. */
    private boolean isPreviewGrowing() throws IOException {
        return preview.isPresent()
                && held.all().getFirst().draft().isCopy()
                && held.all().size() < PREVIEW_RECORDS_MAX
                && length < PREVIEW_LENGTH_MAX
                && (array.isPresent() || lines.isReady());
    }

    private boolean isMergeGrowing() throws IOException {
        if (!mergesPartitions || !held.awaitsOtherPartitions()) {
            return false;
        }
        if (array.isPresent()) {
            return true;
        }
        long startNanos = System.nanoTime();
        boolean isReady = lines.isReadyWithin(MERGE_WAIT_MAX.toNanos() - waitedNanos);
        waitedNanos += System.nanoTime() - startNanos;
        return isReady;
    }

    private void release(Consumer<Draft> action) {
        if (preview.isPresent()) {
            preview.get()
                    .accept(held.all().stream()
                            .limit(PREVIEW_RECORDS_MAX)
                            .map(HeldDrafts.Held::draft)
                            .toList());
            preview = Optional.empty();
        }
        isReordered |= held.merge();
        waitedNanos = 0;
        long lastLineNumber = lineNumber;
        for (HeldDrafts.Held each : held.all()) {
            lineNumber = each.lineNumber();
            action.accept(each.draft());
        }
        held.clear();
        lineNumber = lastLineNumber;
    }

    private Optional<Draft> draftAt(String line) throws IOException {
        boolean isFirst = lineNumber == 0;
        lineNumber = array.map(ArrayElements::lineNumber).orElse(lines.number());
        if (isFirst) {
            form.begin(line, array.isPresent() ? "" : lines.readAhead());
        }
        if (array.isPresent()) {
            return form.draftOf(line);
        }
        Optional<Draft> draft = form.draftOf(form.spansLines(line) ? completed(line) : line);
        if (!isFirst && !lines.hasLineEnd()) {
            form.endWithinLine(lineNumber);
        }
        return draft;
    }

    private String completed(String first) throws IOException {
        try (UnfinishedJson json = new UnfinishedJson()) {
            if (!json.continuesAfter(first)) {
                return first;
            }
            StringBuilder text = new StringBuilder(first);
            // A large value is one long line, while a missing bracket gathers many lines.
            int longest = first.length();
            String line;
            do {
                if (text.length() - longest > Limits.JSON_LENGTH_MAX) {
                    throw new FailedException(
                            "a bracket is still open after " + Limits.JSON_LENGTH_MAX + " characters");
                }
                line = lines.next().orElseThrow(() -> new FailedException("a bracket is never closed"));
                text.append('\n').append(line);
                longest = Math.max(longest, line.length());
            } while (json.continuesAfter(line));
            return text.toString();
        }
    }
}
