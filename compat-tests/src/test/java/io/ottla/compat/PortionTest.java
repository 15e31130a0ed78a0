package io.ottla.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Portion;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("quick")
class PortionTest {
    @Test
    void eachCaseIsInOnePortion() {
        List<String> cases = List.of("a", "b", "c", "d", "e");

        assertThat(Stream.of("1/3", "2/3", "3/3")
                        .map(portion -> Portion.of(cases, portion).toList()))
                .containsExactly(List.of("a", "d"), List.of("b", "e"), List.of("c"));
    }
}
