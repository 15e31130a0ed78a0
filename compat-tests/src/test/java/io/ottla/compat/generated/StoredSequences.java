package io.ottla.compat.generated;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The sequences in {@code generated/sequences}, which run before the generated ones. Each pins down a rule that few seeds
 * reach. A file has the name of a story, and maps the name of each rule to its steps, as a failure prints them.
 */
final class StoredSequences {
    private StoredSequences() {}

    static Map<String, Sequence> all(String storyPattern) {
        Map<String, Sequence> sequences = new LinkedHashMap<>();
        for (Story story : Story.all()) {
            String file = story.name() + ".json5";
            if (story.name().matches(storyPattern) && Story.filesIn("sequences").contains(file)) {
                Json.resource("/generated/sequences/" + file)
                        .forEachEntry((rule, steps) -> sequences.put(
                                story.name() + ", '" + rule + "'",
                                new Sequence(steps.valueStream().map(Step::of).toList(), story.isPlaced())));
            }
        }
        return sequences;
    }
}
