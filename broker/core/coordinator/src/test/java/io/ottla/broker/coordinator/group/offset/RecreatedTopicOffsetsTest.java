package io.ottla.broker.coordinator.group.offset;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.group.OffsetCommitKey;
import io.ottla.wire.record.group.OffsetCommitValue;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The offsets of a deleted topic go, and those of a new topic with the same name stay. */
class RecreatedTopicOffsetsTest {
    private static final Uuid DELETED = new Uuid(1, 1);
    private static final Uuid CREATED = new Uuid(2, 2);
    private static final OffsetCommitKey KEY = CommittedOffset.key("group", "topic", 0);
    private static final long PRODUCER_OF_CREATED = 5;

    private final OffsetBook book = new OffsetBook();
    private final OffsetRemoval removal = new OffsetRemoval(book, 1_000);

    @ParameterizedTest(name = "producer {0}")
    @ValueSource(longs = {PRODUCER_OF_CREATED - 1, PRODUCER_OF_CREATED + 1})
    void thePendingOffsetOfTheNewTopicStays(long producerOfDeleted) {
        book.applyPending(producerOfDeleted, KEY, offset(3, DELETED));
        book.applyPending(PRODUCER_OF_CREATED, KEY, offset(7, CREATED));

        assertThat(removal.ofTopics("group", Map.of("topic", DELETED))).isEmpty();
    }

    @Test
    void theCommittedOffsetOfTheNewTopicStays() {
        book.applyPending(PRODUCER_OF_CREATED, KEY, offset(3, DELETED));
        book.apply(KEY, offset(7, CREATED));

        assertThat(removal.ofTopics("group", Map.of("topic", DELETED))).isEmpty();
    }

    @ParameterizedTest(name = "pending: {0}")
    @ValueSource(booleans = {false, true})
    void offsetsOfTheDeletedTopicGo(boolean pending) {
        if (pending) {
            book.applyPending(PRODUCER_OF_CREATED, KEY, offset(3, DELETED));
        } else {
            book.apply(KEY, offset(3, DELETED));
        }

        assertThat(removal.ofTopics("group", Map.of("topic", DELETED)))
                .containsExactly(CommittedOffset.removed("group", "topic", 0));
    }

    private static OffsetCommitValue offset(long offset, Uuid topicId) {
        return new OffsetCommitValue().offset(offset).topicId(topicId);
    }
}
