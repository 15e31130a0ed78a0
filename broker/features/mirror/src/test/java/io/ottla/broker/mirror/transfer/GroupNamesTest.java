package io.ottla.broker.mirror.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pattern of groups gives the names that it spells out, in each usual way to write them. */
class GroupNamesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "nightly; nightly; true",
                "^(?:b|a)$; a b; true",
                "report-(eu|us)|a.b|c[.]d|e\\.f; a.b c.d e.f report-eu report-us; true",
                "\\Q$Default\\E|\\$x; $Default $x; true",
                "jobs?-[1-2]; job-1 job-2 jobs-1 jobs-2; true",
                "(?!a)(a|b); b; true",
                "(?i)a; a; false",
                ".*|nightly; nightly; false",
                "a\\d|b+|c{2}|[^d]; ''; false",
                "[a-z][a-z][a-z][a-z][a-z][a-z]; ''; false"
            })
    void aPatternSpellsOutNames(String pattern, String names, boolean areAll) {
        GroupNames found = GroupNames.of(pattern);

        assertThat(String.join(" ", found.names())).isEqualTo(names);
        assertThat(found.areAll()).isEqualTo(areAll);
    }
}
