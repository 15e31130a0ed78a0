package io.ottla.controller.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class LetterTopicsTest {
    /** Stored topics have such names, so another hash would cut their letters off from the source and its ACLs. */
    @Test
    void theHashedNameOfALongTopicNeverChanges() {
        String source = "a".repeat(245);
        String letters = "dlq.of-5553f05514a6f627ffe8341e." + "a".repeat(217);

        assertThat(LetterTopics.of(source, ClusterImage.empty("cluster").topics()))
                .isEqualTo(letters);
        assertThat(LetterTopics.sourceOf(letters, new TreeSet<>(List.of(source))))
                .contains(source);
    }
}
