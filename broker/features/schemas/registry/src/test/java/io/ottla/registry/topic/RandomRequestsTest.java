package io.ottla.registry.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import io.ottla.registry.image.Level;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.Subject;
import io.ottla.registry.image.Version;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Sends requests from a seed, valid and damaged, while the topic is compacted and the registry restarts. */
@Guarantee("schema-ids")
class RandomRequestsTest {
    private static final int STEPS = 120;
    private static final List<String> SUBJECTS = List.of("s", "t", "u", ":.c:s");
    private static final List<String> SCHEMAS = List.of("a", "a b?", "b? a", "a c?", "z", "@r");

    @Test
    @Seeded(400)
    void anIdKeepsItsSchemaAndReplayGivesTheSameImage(Seeds seeds) {
        seeds.forEach(seed -> new Run(new Random(seed)).run());
    }

    private static final class Run {
        private final Random random;
        private final TestRegistry registry = new TestRegistry();
        private final Map<String, Schema> schemasById = new HashMap<>();
        private int importedIds;

        Run(Random random) {
            this.random = random;
        }

        void run() {
            for (int step = 0; step < STEPS; step++) {
                step(pick(SUBJECTS));
                registry.registry().catalog().subjects().values().stream()
                        .flatMap(Subject::oldestFirst)
                        .forEach(this::checkId);
                if (random.nextInt(15) == 0) {
                    Registry live = registry.registry();
                    assertThat(registry.replay().registry())
                            .as("after a replay")
                            .isEqualTo(live);
                    registry.compactAndRestart();
                    assertThat(registry.registry()).as("after compaction").isEqualTo(live);
                }
            }
        }

        private void checkId(Version version) {
            assertThat(schemasById.computeIfAbsent(version.context() + ":" + version.id(), id -> version.schema()))
                    .isEqualTo(version.schema());
        }

        private void step(String subject) {
            String permanent = "?permanent=" + random.nextBoolean();
            switch (random.nextInt(12)) {
                case 0, 1 -> registry.send("DELETE /subjects/" + subject + permanent, "");
                case 2, 3 ->
                    registry.send(
                            "DELETE /subjects/" + subject + "/versions/" + (1 + random.nextInt(3)) + permanent, "");
                case 4 ->
                    registry.send(
                            pick(List.of("PUT", "DELETE")) + " /config/" + pick(List.of(subject, "")),
                            "{'compatibility':'" + pick(List.of(Level.values())) + "'}");
                case 5 -> importSchema(subject);
                case 6 -> registry.send("POST /subjects/" + damaged(subject + "/versions"), damaged(body()));
                default ->
                    registry.send("POST /subjects/" + subject + "/versions?normalize=" + random.nextBoolean(), body());
            }
        }

        private String body() {
            String schema = pick(SCHEMAS);
            return schema.equals("@r")
                    ? TestRegistry.referring(schema, "r", pick(SUBJECTS), -1)
                    : "{'schema':'" + schema + "'}";
        }

        /** An import may reuse an id that was deleted permanently, so this one takes a fresh id. */
        private void importSchema(String subject) {
            registry.send("PUT /mode/" + subject + "?force=true", "{'mode':'IMPORT'}");
            registry.post(
                    subject,
                    "{'schema':'" + pick(SCHEMAS) + "','id':" + ++importedIds * 1_000 + ",'version':"
                            + random.nextInt(4) + "}");
            registry.send("DELETE /mode/" + subject, "");
        }

        private String damaged(String text) {
            StringBuilder changed = new StringBuilder(text);
            String marks = "{}[]':,.%/?\\0-9e\u0000é";
            changed.setCharAt(random.nextInt(text.length()), marks.charAt(random.nextInt(marks.length())));
            return changed.toString();
        }

        private <T> T pick(List<T> values) {
            return values.get(random.nextInt(values.size()));
        }
    }
}
