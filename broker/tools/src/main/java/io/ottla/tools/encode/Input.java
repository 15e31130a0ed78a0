package io.ottla.tools.encode;

import io.ottla.schemas.format.Limits;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Lines;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Cuts the input into records. Each begins on a line of its own, and JSON goes on until its brackets close. */
public final class Input implements Drafts {
    /** Tells what the pieces of the input stand for. */
    public interface Form {
        /** Tells if the record that begins with this line is JSON, which may go on in further lines. */
        boolean spansLines(String firstLine);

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

    private record Held(long lineNumber, Draft draft) {
        long offset() {
            return draft.place().flatMap(Draft.Place::offset).orElse(0L);
        }
    }

    private final Lines lines;
    private final Form form;
    private long lineNumber;

    public Input(InputStream in, Form form) {
        try {
            lines = new Lines(in, Limits.JSON_LENGTH_MAX);
        } catch (IOException unreadable) {
            throw new FailedException("cannot read the input: " + unreadable.getMessage());
        }
        this.form = form;
    }

    @Override
    public long lineNumber() {
        return lineNumber;
    }

    @Override
    public long forEach(Consumer<Draft> action) {
        long count = 0;
        List<Held> held = new ArrayList<>();
        try {
            for (Optional<String> line = lines.next(); line.isPresent(); line = lines.next()) {
                Optional<Draft> draft = line.get().isBlank() ? Optional.empty() : draftAt(line.get());
                if (draft.isPresent() && form.isUnordered()) {
                    held.add(new Held(lineNumber, draft.get()));
                } else if (draft.isPresent()) {
                    action.accept(draft.get());
                    count++;
                }
            }
            held.sort(Comparator.comparingLong(Held::offset));
            for (Held each : held) {
                lineNumber = each.lineNumber();
                action.accept(each.draft());
            }
            return count + held.size();
        } catch (FailedException refused) {
            throw new FailedException("line " + lineNumber + ": " + refused.getMessage());
        } catch (IOException unreadable) {
            throw new FailedException(unreadable.getMessage());
        }
    }

    private Optional<Draft> draftAt(String line) throws IOException {
        boolean isFirst = lineNumber == 0;
        lineNumber = lines.number();
        if (isFirst) {
            form.begin(line, lines.readAhead());
        }
        Optional<Draft> draft = form.draftOf(form.spansLines(line) ? completed(line) : line);
        if (!isFirst && !lines.hasLineEnd()) {
            form.endWithinLine(lineNumber);
        }
        return draft;
    }

    private String completed(String first) throws IOException {
        int depth = Brackets.depthAfter(first, 0);
        if (depth <= 0) {
            return first;
        }
        StringBuilder text = new StringBuilder(first);
        while (depth > 0) {
            if (text.length() > Limits.JSON_LENGTH_MAX) {
                throw new FailedException("a bracket is still open after " + Limits.JSON_LENGTH_MAX + " characters");
            }
            String line = lines.next().orElseThrow(() -> new FailedException("a bracket is never closed"));
            text.append('\n').append(line);
            depth = Brackets.depthAfter(line, depth);
        }
        return text.toString();
    }
}
