package io.ottla.broker.coordinator.group.offset;

import io.ottla.broker.coordinator.group.part.FormerOffset;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.group.OffsetCommitKey;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Before a coordinator removes the offsets of a deleted topic, it writes a note of each. The note is a tombstone whose
 * key has the offset in place of a topic's name, such as {@code bin:TOPIC_ID:4711:METADATA}. So it is replicated like the
 * offset, and takes no memory. Kafka and monitoring tools ignore it, and compaction deletes it after {@code
 * delete.retention.ms}.
 */
public final class OffsetNotes {
    private static final String PREFIX = "bin:";
    private static final Pattern NOTE = Pattern.compile(PREFIX + "([\\w-]{22}):(\\d{1,18}):(.*)", Pattern.DOTALL);

    /** A name in a key has up to 32,767 bytes, and a character up to three. */
    private static final int METADATA_CHARS_MAX = 10_000;

    private OffsetNotes() {}

    static GroupEvent of(String groupId, int partition, CommittedOffset committed, Uuid topicId) {
        String kept = committed.metadata().length() > METADATA_CHARS_MAX ? "" : committed.metadata();
        return CommittedOffset.removed(groupId, PREFIX + topicId + ":" + committed.offset() + ":" + kept, partition);
    }

    /** Empty unless the event is a note about this topic. */
    public static Optional<FormerOffset> offsetIn(GroupEvent event, Uuid topicId) {
        if (event instanceof GroupEvent.Stored(CoordinatorRecord record)
                && record.key() instanceof OffsetCommitKey key
                && key.topic().startsWith(PREFIX)) {
            Matcher note = NOTE.matcher(key.topic());
            if (note.matches() && note.group(1).equals(topicId.toString())) {
                return Optional.of(
                        new FormerOffset(key.group(), key.partition(), Long.parseLong(note.group(2)), note.group(3)));
            }
        }
        return Optional.empty();
    }
}
