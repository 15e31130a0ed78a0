package io.ottla.tools.encode;

import java.util.function.Consumer;

/** The records of an input. */
public interface Drafts {
    /** The line at which the present record begins. */
    long lineNumber();

    /**
     * Returns the number of records.
     *
     * @throws FailedException with the line, at the first record that is malformed or that the action refuses
     */
    long forEach(Consumer<Draft> action);
}
