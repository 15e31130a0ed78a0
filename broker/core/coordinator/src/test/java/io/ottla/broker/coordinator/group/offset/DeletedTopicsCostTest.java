package io.ottla.broker.coordinator.group.offset;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.group.OffsetCommitValue;
import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The deletion of many topics does not cost the product of the topics and the groups. */
class DeletedTopicsCostTest {
    private static final Uuid DELETED = new Uuid(1, 1);

    /** Stands for a million deleted topics, of which a test may only look some up. */
    private static final class ManyTopics extends AbstractMap<String, Uuid> {
        @Override
        public int size() {
            return 1_000_000;
        }

        @Override
        public Uuid get(Object name) {
            return "deleted".equals(name) ? DELETED : null;
        }

        @Override
        public Set<Map.Entry<String, Uuid>> entrySet() {
            throw new AssertionError("all deleted topics are visited for one group");
        }
    }

    @Test
    void aGroupWithFewTopicsLooksUpOnlyItsOwn() {
        OffsetBook book = new OffsetBook();
        book.apply(CommittedOffset.key("group", "deleted", 0), new OffsetCommitValue().topicId(DELETED));
        book.apply(CommittedOffset.key("group", "kept", 0), new OffsetCommitValue().topicId(Uuid.ZERO));

        assertThat(new OffsetRemoval(book, 1_000).ofTopics("group", new ManyTopics()))
                .containsExactly(CommittedOffset.removed("group", "deleted", 0));
    }
}
