package io.ottla.compat;

import static org.junit.jupiter.api.Assumptions.abort;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One test with each result, for {@link ChosenTestsTest}. */
class ChosenCases {

    @Test
    @Tag("chosen")
    void passes() {}

    @Test
    void fails() {
        throw new AssertionError("the cause");
    }

    @Test
    void skips() {
        abort();
    }
}
