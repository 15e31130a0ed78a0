package io.ottla.broker.status.lag;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A right that is granted later takes effect without a restart. */
class RefusedTopicsTest {
    @Test
    void aTopicIsTriedAgainAfterThePause() {
        RefusedTopics refused = new RefusedTopics();
        refused.begin(RefusedTopics.PAUSE_MS);
        refused.add("t");

        refused.begin(2 * RefusedTopics.PAUSE_MS - 1);
        assertThat(refused.contains("t")).isTrue();

        refused.begin(2 * RefusedTopics.PAUSE_MS);
        assertThat(refused.contains("t")).isFalse();
    }
}
