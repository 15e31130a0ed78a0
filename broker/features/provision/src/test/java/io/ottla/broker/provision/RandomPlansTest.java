package io.ottla.broker.provision;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.provision.format.Export;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.Plan;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The export of one random cluster is read, and applied to another. */
class RandomPlansTest {
    private static Declared exported(ModelCluster cluster) {
        return Resources.read(String.join("\n", new Export(cluster.found()).lines()));
    }

    @Test
    @Seeded(3_000)
    void afterAnyPartOfARunASecondReachesTheGoalAndAThirdIsEmpty(Seeds seeds) {
        seeds.forEach(seed -> {
            Random random = new Random(seed);
            ModelCluster cluster = new ModelCluster(random.nextLong(), 1);
            ModelCluster goal = new ModelCluster(random.nextLong(), 2);
            Declared declared = exported(goal);
            Map<String, Set<String>> expected = cluster.facts();
            expected.putAll(goal.facts());

            Plan.toMatch(declared, cluster.found()).changes().stream()
                    .filter(any -> random.nextBoolean())
                    .forEach(cluster::make);
            Plan.toMatch(declared, cluster.found()).changes().forEach(cluster::make);

            assertThat(cluster.facts()).isEqualTo(expected);
            assertThat(Plan.toMatch(declared, cluster.found()))
                    .isEqualTo(new Plan(List.of(), List.of(), List.of(), List.of(), List.of()));
        });
    }

    @Test
    @Seeded(3_000)
    void aRightOfBothStatesNeverLapsesAndNoOtherAppears(Seeds seeds) {
        seeds.forEach(seed -> {
            ModelCluster cluster = new ModelCluster(seed, 1);
            List<Set<String>> history = new ArrayList<>(List.of(cluster.rights()));

            for (Change change : Plan.toMatch(exported(new ModelCluster(~seed, 2)), cluster.found())
                    .changes()) {
                cluster.make(change);
                history.add(cluster.rights());
            }

            var ofBoth = history.getFirst().stream()
                    .filter(history.getLast()::contains)
                    .toList();
            var ofEither = Stream.concat(history.getFirst().stream(), history.getLast().stream())
                    .toList();
            assertThat(history).allMatch(rights -> rights.containsAll(ofBoth) && ofEither.containsAll(rights));
        });
    }

    @Test
    @Seeded(1_000)
    void aStartOnlyAdds(Seeds seeds) {
        seeds.forEach(seed -> {
            ModelCluster cluster = new ModelCluster(seed, 1);
            ModelCluster goal = new ModelCluster(~seed, 1);
            Map<String, Set<String>> before = cluster.facts();

            Plan.toAdd(exported(goal), cluster.found()).changes().forEach(cluster::make);

            Map<String, Set<String>> after = cluster.facts();
            before.forEach((part, facts) -> assertThat(after.get(part)).containsAll(facts));
            assertThat(goal.facts().keySet()).isSubsetOf(after.keySet());
            assertThat(goal.acls).isSubsetOf(cluster.acls);
            assertThat(Plan.toAdd(exported(goal), cluster.found()).changes()).isEmpty();
        });
    }
}
