package io.ottla.tools.encode;

import java.util.function.Consumer;

/** The records of an input. */
public interface Drafts {
    /** The line at which the present record begins. */
    long lineNumber();

    /** True if records were passed on in another order than that of their lines. */
    default boolean isReordered() {
        return false;
    }

    /**
     * Returns the number of records.
     *
     * @throws FailedException with the line, at the first record that is malformed or that the action refuses
     */
    long forEach(Consumer<Draft> action);
}
