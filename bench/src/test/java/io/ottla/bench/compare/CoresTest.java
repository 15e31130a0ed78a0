package io.ottla.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a run with several numbers of cores. */
class CoresTest {
    @Test
    void eachCaseIsComparedWithTheOneThatDiffersInOneThing() {
        List<Family> families = Selection.of(CaseTable.FAMILIES, false, List.of("idle node")).stream()
                .flatMap(family -> family.seeing(List.of(Cores.of(2), Cores.of(64))).stream())
                .toList();
        assertThat(families).extracting(Family::cores).containsExactly(Cores.of(2), Cores.of(64), Cores.of(2));
        Results results = new Results();
        results.add("idle node of three, 2 cores", Role.OTTLA, 1, Map.of(Measure.SOCKETS, 20.0));
        results.add("idle node of three, 64 cores", Role.OTTLA, 1, Map.of(Measure.SOCKETS, 25.0));
        results.add("idle node of twelve, 2 cores", Role.OTTLA, 1, Map.of(Measure.SOCKETS, 60.0));
        assertThat(GrowthTable.of(families, results)).endsWith("""
            | idle node of three, 64 cores | idle node of three, 2 cores | sockets |  |  | 1.25 |
            | idle node of twelve, 2 cores | idle node of three, 2 cores | sockets |  |  | 3.00 |
            """);
    }
}
