package io.ottla.broker.mirror.transfer.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.LetterTopics;
import io.ottla.controller.image.TopicsImage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A copy of a topic is incomplete without its dead letters, although no group names their topic. */
class NeededLettersTest {
    @Test
    void theLettersOfCarriedTopicsAreNeeded() {
        String longName = "x".repeat(249);
        String hashed = LetterTopics.of(longName, TopicsImage.EMPTY);

        var needs = NeededTopics.among(
                List.of("other", "dlq.of.other", "dlq.of.jobs", hashed),
                List.of("jobs", longName),
                List.of(),
                Map.of());

        assertThat(needs).containsOnlyKeys("dlq.of.jobs", hashed);
        assertThat(needs.get(hashed).concerned()).containsExactly(longName);
    }
}
