package io.ottla.storage.remote;

import io.ottla.storage.object.ReadRoom;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The segments of a partition that Kafka's topic of remote segments is known to have. The note is first written when the
 * topic has the whole log. An id that gets lost from it only causes a repeat.
 *
 * @param kafkasTopicId a topic that is made again has another id, and so no notes
 */
public record ExportNote(Bucket bucket, RemotePartition partition, Uuid kafkasTopicId) {
    public Set<Uuid> read() throws IOException {
        try (ReadRoom.Claim claim = bucket.room().forObject(key())) {
            return new TreeSet<>(
                    PackedLines.IDS.readOrNone(bucket.store(), key(), claim).orElse(List.of()));
        }
    }

    public void write(Collection<Uuid> segmentIds) throws IOException {
        if (segmentIds.isEmpty()) {
            bucket.store().delete(key());
        } else {
            bucket.store().put(key(), PackedLines.IDS.pack(segmentIds));
        }
    }

    private String key() {
        return bucket.keys().notesOf(partition) + kafkasTopicId + ".exported";
    }
}
