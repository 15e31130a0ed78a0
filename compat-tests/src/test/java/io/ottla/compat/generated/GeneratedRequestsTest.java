package io.ottla.compat.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Kafka and Ottla give the same responses to generated requests, and the requests have the same effects. */
@Guarantee("same-responses")
class GeneratedRequestsTest {
    private static final long FIRST_SEED = Long.getLong("ottla.seed", 1);
    private static final int REQUESTS = Integer.getInteger("generated.requests", Tier.size(800, 20_000));
    private static final String STORIES = System.getProperty("generated.stories", ".*");
    private static final String LAYOUTS = System.getProperty("generated.layouts", ".*");

    /** Groups and transactional ids pile up in a cluster, and would slow down a long run. */
    private static final int REQUESTS_OF_ONE_CLUSTER = 25_000;

    @TempDir
    private Path folder;

    static List<Layout> layouts() {
        return Stream.of(Layout.values())
                .filter(layout -> layout.name().matches("(?i)" + LAYOUTS))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("layouts")
    @Timeout(value = 45, unit = TimeUnit.MINUTES)
    void responsesAndEffectsAreKafkas(Layout layout) {
        List<Story> stories = Story.all();
        Search search = new Search();
        long seed = FIRST_SEED;
        while (search.requests() < REQUESTS) {
            try (Comparison comparison = Comparison.start(layout, folder.resolve("from-seed-" + seed))) {
                if (seed == FIRST_SEED) {
                    StoredSequences.all(STORIES).forEach((name, sequence) -> search.replay(comparison, sequence, name));
                }
                ConfigKeys keys = new ConfigKeys(comparison.kafka());
                long end = Math.min(REQUESTS, search.requests() + REQUESTS_OF_ONE_CLUSTER);
                for (; search.requests() < end; seed++) {
                    Story story = stories.get(Math.floorMod(seed, stories.size()));
                    if (story.name().matches(STORIES)) {
                        search.run(
                                comparison,
                                Generator.generate(story, keys, seed),
                                story.name() + ", -Dottla.seed=" + seed);
                    }
                }
            }
        }
        System.out.println(layout + ", seeds " + FIRST_SEED + " to " + (seed - 1) + ": " + search.summary());

        assertThat(search.kindsOfDifference())
                .as("differences, whose shortest sequences are in the output")
                .isEmpty();
    }
}
