package io.ottla.broker.api.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.broker.api.group.CommitAnswer.Topic;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a response to a commit of offsets has each topic once, with all results for its partitions. */
class CommitAnswerTest {
    private static final Topic TOPIC = new Topic("t", new Uuid(1, 2));

    private final CommitAnswer<String> answer =
            new CommitAnswer<>((index, errorCode) -> index + " " + ErrorCode.forCode(errorCode));

    private List<String> response() {
        return answer.topics((topic, partitions) -> topic.name() + topic.id().leastSignificantBits() + partitions);
    }

    @Test
    void eachTopicIsInTheResponseOnce() {
        answer.fail(TOPIC, List.of(9), index -> index, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        answer.add(TOPIC, List.of("0 NONE"));
        answer.add(TOPIC, List.of("1 NONE"));
        assertThat(response()).containsExactly("t2[9 UNKNOWN_TOPIC_OR_PARTITION, 0 NONE, 1 NONE]");
    }

    @Test
    void unknownTopicsAreDistinguishedByTheirIds() {
        for (int id = 1; id <= 2; id++) {
            answer.fail(new Topic("", new Uuid(0, id)), List.of(0), index -> index, ErrorCode.UNKNOWN_TOPIC_ID);
        }
        assertThat(response()).containsExactly("1[0 UNKNOWN_TOPIC_ID]", "2[0 UNKNOWN_TOPIC_ID]");
    }

    /**
     * A request may name a topic many times. Copying the topic's partitions each time would delay the coordinator's
     * other requests.
     */
    @Test
    void aTopicThatIsRepeatedManyTimesIsNotCopiedEachTime() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int mention = 0; mention < 10_000; mention++) {
            answer.add(TOPIC, List.of("0 NONE"));
        }
        assertThat(response()).hasSize(1);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(10 << 20);
    }
}
