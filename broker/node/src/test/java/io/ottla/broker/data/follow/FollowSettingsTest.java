package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.node.NodeConfigs;
import org.junit.jupiter.api.Test;

/**
 * Tests the limit on the size of a leader's answer. If it were too low, the follower would refuse the answer and ask
 * for the same records without end.
 */
class FollowSettingsTest {
    @Test
    void anAnswerMayHaveAsManyRecordsAsTheFollowerAsksFor() {
        assertThat(answerBytesMax("replica.fetch.response.max.bytes", 300_000_000))
                .isGreaterThan(300_000_000);
        assertThat(answerBytesMax("replica.fetch.response.max.bytes", Integer.MAX_VALUE))
                .isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void anAnswerMayHaveTheLargestBatchThatProducersSend() {
        assertThat(answerBytesMax("socket.request.max.bytes", 300_000_000)).isGreaterThan(300_000_000);
    }

    private static int answerBytesMax(String setting, int bytes) {
        return FollowSettings.answerBytesMax(NodeConfigs.builder()
                .set(setting, String.valueOf(bytes))
                .build()
                .configs()
                .values());
    }
}
