package io.ottla.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.testkit.Seeds;
import io.ottla.testkit.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how the tiers share the seeds of a randomised test. */
@Tag("quick")
class SeedsTest {
    @Test
    void theFullTierGoesOnAfterTheQuickOne() {
        List<Long> run = seeds(Tier.QUICK, Map.of());
        assertThat(run).containsExactly(1L);

        run.addAll(seeds(Tier.FULL, Map.of()));
        assertThat(run).isEqualTo(seeds(Tier.LONG, Map.of()).subList(0, 5));
    }

    @Test
    void theFullTierLeavesSeedsToTheLongOneOnlyIfThereAreMany() {
        assertThat(Seeds.of(4, Tier.FULL, new Properties())).isEqualTo(new Seeds(2, 3, true));
        assertThat(Seeds.of(300, Tier.FULL, new Properties())).isEqualTo(new Seeds(4, 27, false));
        assertThat(Seeds.of(300, Tier.LONG, new Properties())).isEqualTo(new Seeds(1, 300, true));
    }

    @Test
    void theFullTierHasTheFirstSeedOfATestThatIsNotQuick() {
        assertThat(Seeds.of(1, 1, false, Tier.FULL, new Properties())).isEqualTo(new Seeds(1, 1, true));
    }

    @Test
    void aLimitHoldsOnlyInTheFullTier() {
        assertThat(Seeds.of(4, 2, true, Tier.FULL, new Properties())).isEqualTo(new Seeds(2, 2, false));
        assertThat(Seeds.of(4, 2, true, Tier.LONG, new Properties())).isEqualTo(new Seeds(1, 4, true));
    }

    @Test
    void optionsOverrideTheTier() {
        assertThat(seeds(Tier.FULL, Map.of("ottla.seed", "7", "ottla.seeds", "2")))
                .containsExactly(7L, 8L);
    }

    @Test
    void aFailureNamesItsSeed() {
        assertThatThrownBy(() ->
                        new Seeds(1, 9, true).forEach(seed -> assertThat(seed).isLessThan(8)))
                .hasMessageStartingWith("-Dottla.seed=8 -Dottla.seeds=1")
                .satisfies(failure -> assertThat(failure.getSuppressed()).hasSize(1));
    }

    private static List<Long> seeds(Tier tier, Map<String, String> options) {
        Properties properties = new Properties();
        properties.putAll(options);
        List<Long> run = new ArrayList<>();
        Seeds.of(50, tier, properties).forEach(run::add);
        return run;
    }
}
