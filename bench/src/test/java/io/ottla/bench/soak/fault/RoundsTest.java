package io.ottla.bench.soak.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the drawing of faults. */
class RoundsTest {
    private static final List<FaultKind> ALL = List.of(FaultKind.values());

    private static List<Round> draw(Rounds rounds, int count, boolean spares) {
        return Stream.generate(() -> rounds.next(spares).orElseThrow())
                .limit(count)
                .toList();
    }

    @Test
    void aSeedDrawsEachFaultOnceAndAlwaysAlike() {
        List<Round> drawn = draw(new Rounds(ALL, 1), ALL.size(), false);
        assertThat(drawn).extracting(Round::kind).containsExactlyInAnyOrderElementsOf(ALL);
        assertThat(draw(new Rounds(ALL, 1), ALL.size(), false)).isEqualTo(drawn);
        assertThat(draw(new Rounds(ALL, 2), ALL.size(), false)).isNotEqualTo(drawn);
    }

    @Test
    void theSteadyNodeIsDisturbedButNeverRestarted() {
        Rounds rounds = new Rounds(ALL, 1);
        assertThat(draw(rounds, 1_000, true).stream()
                        .flatMap(round -> Stream.concat(Stream.of(round), round.meanwhile().stream())))
                .noneMatch(round -> round.mortal().contains(rounds.steadyNode()))
                .filteredOn(round -> round.node() == rounds.steadyNode())
                .isNotEmpty()
                .allMatch(round -> round.kind().harm() == Harm.DISTURBS);
    }

    @Test
    void aSecondFaultStrikesAnotherNodeAndDestroysNothing() {
        assertThat(draw(new Rounds(ALL, 1), 1_000, false))
                .filteredOn(round -> round.meanwhile().isPresent())
                .isNotEmpty()
                .allSatisfy(round -> {
                    assertThat(round.meanwhile().orElseThrow().node()).isNotEqualTo(round.node());
                    assertThat(round.meanwhile().orElseThrow().kind().harm()).isNotEqualTo(Harm.DESTROYS);
                });
    }
}
