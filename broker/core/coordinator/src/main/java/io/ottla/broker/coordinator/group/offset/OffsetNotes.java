package io.ottla.broker.coordinator.group.offset;

import io.ottla.broker.coordinator.group.part.FormerOffset;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.group.OffsetCommitKey;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Before a coordinator removes the offsets of a deleted topic, it writes a note of each. The note is a tombstone whose
 * key has the offset in place of a topic's name, such as {@code bin:TOPIC_ID:4711:METADATA}. So it is replicated like the
 * offset, and takes no memory. Kafka and monitoring tools ignore it, and compaction deletes it after {@code
 * delete.retention.ms}.
 *
 * <p>The note of a pending offset also names the producer, as in {@code bin:TOPIC_ID:4711@PRODUCER_ID:METADATA}. It counts
 * only if the next marker of that producer in the log is a commit.
 */
public final class OffsetNotes {
    private static final String PREFIX = "bin:";
    private static final Pattern NOTE =
            Pattern.compile(PREFIX + "([\\w-]{22}):(\\d{1,18})(?:@(\\d{1,19}))?:(.*)", Pattern.DOTALL);

    /** A name in a key has up to 32,767 bytes, and a character up to three. */
    private static final int METADATA_CHARS_MAX = 10_000;

    private OffsetNotes() {}

    /** @param producerId that of the transaction in which the offset was pending; empty for a committed offset */
    public record Note(FormerOffset offset, OptionalLong producerId) {}

    static GroupEvent of(String groupId, int partition, CommittedOffset committed, Uuid topicId) {
        return note(groupId, partition, topicId + ":" + committed.offset(), committed.metadata());
    }

    static GroupEvent ofPending(String groupId, OffsetBook.Pending pending, Uuid topicId) {
        String facts = topicId + ":" + pending.offset().offset() + "@" + pending.producerId();
        return note(groupId, pending.partition(), facts, pending.offset().metadata());
    }

    private static GroupEvent note(String groupId, int partition, String facts, String metadata) {
        String kept = metadata.length() > METADATA_CHARS_MAX ? "" : metadata;
        return CommittedOffset.removed(groupId, PREFIX + facts + ":" + kept, partition);
    }

    /** Empty unless the event is a note about this topic. */
    public static Optional<Note> in(GroupEvent event, Uuid topicId) {
        if (event instanceof GroupEvent.Stored(CoordinatorRecord record)
                && record.key() instanceof OffsetCommitKey key
                && key.topic().startsWith(PREFIX)) {
            Matcher note = NOTE.matcher(key.topic());
            if (note.matches() && note.group(1).equals(topicId.toString())) {
                return Optional.of(new Note(
                        new FormerOffset(key.group(), key.partition(), Long.parseLong(note.group(2)), note.group(4)),
                        note.group(3) == null
                                ? OptionalLong.empty()
                                : OptionalLong.of(Long.parseUnsignedLong(note.group(3)))));
            }
        }
        return Optional.empty();
    }
}
