package io.ottla.bench.way;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RoundsTest {
    @Test
    void aFigureHasItsMedianAndItsSpread() {
        Rounds rounds = new Rounds();
        List.of(104.0, 98.0, 99.0, 101.0).forEach(value -> rounds.add("bytes", value));

        assertThat(rounds.table()).endsWith("| bytes | 100.00 | 98.00 | 104.00 | ±3.0 % |\n");
    }
}
