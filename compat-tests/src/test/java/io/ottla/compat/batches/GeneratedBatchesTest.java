package io.ottla.compat.batches;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.differential.MeantDifferences;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A generated batch gets Kafka's verdict. If Ottla stores it, Java's consumer and librdkafka get the same records. */
@Guarantee("checked-batches")
class GeneratedBatchesTest {
    private static final long FIRST_SEED = Long.getLong("ottla.seed", 1);
    private static final int SEEDS = Integer.getInteger("batches.seeds", Tier.size(1_000, 20_000));
    private static final String ONLY_RECIPE = System.getProperty("batches.recipe");

    private final MeantDifferences meant = MeantDifferences.read();

    /** For each smallest recipe, its difference and its first origin. */
    private final Map<String, String> differences = new TreeMap<>();

    private final Map<String, Integer> outcomes = new TreeMap<>();

    @TempDir
    private Path folder;

    @Test
    void eachBatchGetsKafkasVerdictAndIsReadable() throws IOException {
        try (Target kafkaProcess = launch(TargetKind.REFERENCE);
                Target ottlaProcess = launch(TargetKind.OTTLA);
                ReaderProcess java = ReaderProcess.java(folder);
                ReaderProcess librdkafka = ReaderProcess.librdkafka(folder)) {
            kafkaProcess.awaitReady();
            ottlaProcess.awaitReady();
            try (ComparedBroker kafka = new ComparedBroker(kafkaProcess, java, librdkafka);
                    ComparedBroker ottla = new ComparedBroker(ottlaProcess, java, librdkafka)) {
                compareAll(kafka, ottla);
            }
        } finally {
            System.out.println("Ottla's outcomes: " + outcomes);
            differences.forEach((recipe, difference) -> System.out.println(recipe + " -> " + difference));
        }
        assertThat(differences).as("smallest recipes with a difference").isEmpty();
    }

    private Target launch(TargetKind kind) throws IOException {
        Target target = kind.create(TargetSettings.in(Files.createDirectory(folder.resolve(kind.name()))));
        target.launch();
        return target;
    }

    private void compareAll(ComparedBroker kafka, ComparedBroker ottla) {
        if (ONLY_RECIPE != null) {
            compare(kafka, ottla, Recipe.parse(ONLY_RECIPE), "given");
            return;
        }
        for (Recipe recipe : Recipe.withOneOddTrait()) {
            compare(kafka, ottla, recipe, "in each run");
        }
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            compare(kafka, ottla, Recipe.of(seed), "-Dottla.seed=" + seed + " -Dbatches.seeds=1");
        }
    }

    private void compare(ComparedBroker kafka, ComparedBroker ottla, Recipe recipe, String origin) {
        Outcome ofOttla = ottla.outcomeOf(recipe);
        outcomes.merge(ofOttla.toString(), 1, Integer::sum);
        unexplained(recipe, kafka.outcomeOf(recipe), ofOttla).ifPresent(difference -> {
            Function<Recipe, Optional<String>> attempt =
                    other -> unexplained(other, kafka.outcomeOf(other), ottla.outcomeOf(other));
            Recipe smallest = recipe.smallest(smaller -> attempt.apply(smaller).isPresent());
            String reduced = attempt.apply(smallest).orElse(difference + ", but only once");
            differences.putIfAbsent(smallest.toString(), reduced + " (" + origin + ")");
        });
    }

    private Optional<String> unexplained(Recipe recipe, Outcome ofKafka, Outcome ofOttla) {
        return Outcome.difference(ofKafka, ofOttla).filter(line -> !meant.contain("RecordBatch " + recipe, line));
    }
}
