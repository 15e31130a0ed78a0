package io.ottla.tools.encode;

import io.ottla.schemas.format.Limits;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Lines;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;

/** Cuts the input into records. Each begins on a line of its own, and JSON goes on until its brackets close. */
final class Input {
    private final Lines lines;
    private final InputForm form;
    private long lineNumber;

    Input(InputStream in, InputForm form) {
        try {
            lines = new Lines(in, Limits.JSON_LENGTH_MAX);
        } catch (IOException unreadable) {
            throw new FailedException("cannot read the input: " + unreadable.getMessage());
        }
        this.form = form;
    }

    /** The line at which the present record begins. */
    long lineNumber() {
        return lineNumber;
    }

    /**
     * Returns the number of records.
     *
     * @throws FailedException with the line, at the first record that is malformed or that the action refuses
     */
    long forEach(Consumer<Draft> action) {
        long count = 0;
        try {
            for (Optional<String> line = lines.next(); line.isPresent(); line = lines.next()) {
                if (!line.get().isBlank()) {
                    lineNumber = lines.number();
                    action.accept(form.draftOf(form.keySeparator().isPresent() ? line.get() : completed(line.get())));
                    count++;
                }
            }
            return count;
        } catch (FailedException refused) {
            throw new FailedException("line " + lineNumber + ": " + refused.getMessage());
        } catch (IOException unreadable) {
            throw new FailedException(unreadable.getMessage());
        }
    }

    private String completed(String first) throws IOException {
        StringBuilder text = new StringBuilder(first);
        Brackets brackets = new Brackets();
        for (String line = first;
                brackets.staysOpenAfter(line);
                text.append('\n').append(line)) {
            if (text.length() > Limits.JSON_LENGTH_MAX) {
                throw new FailedException("a bracket is still open after " + Limits.JSON_LENGTH_MAX + " characters");
            }
            line = lines.next().orElseThrow(() -> new FailedException("a bracket is never closed"));
        }
        return text.toString();
    }
}
