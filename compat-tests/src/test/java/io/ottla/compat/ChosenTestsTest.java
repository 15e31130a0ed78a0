package io.ottla.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.ChosenTests;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The launcher of the release test runs the chosen tests, and hides no failure or skip. */
@Tag("quick")
class ChosenTestsTest {

    private static final String CASES = ChosenCases.class.getName();

    private final StringWriter output = new StringWriter();

    private boolean run(String... choices) {
        return ChosenTests.run(List.of(choices), Map.of(), new PrintWriter(output));
    }

    @Test
    void aFailureFailsTheRun() {
        assertThat(run(CASES)).isFalse();
        assertThat(output.toString()).contains("Tests run: 3, Failures: 1, Errors: 0, Skipped: 1", "the cause");
    }

    @Test
    void tagsAndMethodsAddUp() {
        assertThat(run(CASES + "@chosen", CASES + "#skips")).isTrue();
        assertThat(output.toString()).contains("Tests run: 2,", "== skipped " + CASES + "#skips ");
    }

    @Test
    void aMethodCanBeLeftOut() {
        assertThat(run(CASES, "!" + CASES + "#fails")).isTrue();
        assertThat(output.toString()).contains("Tests run: 2,");
    }
}
