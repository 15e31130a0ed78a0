package io.ottla.controller.image;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A note in a partition's metadata: a replica that is out of sync has no committed record beyond {@code endOffset}. An
 * election does not wait for that replica if a running replica's log reaches this end. The argument:
 *
 * <ol>
 *   <li>The leader proposes the end of its own log, with AlterPartition. From then on, no leader sends the replica
 *       records beyond that end until the controller has removed the note.
 *   <li>The replica may have other records from earlier leaders, but none that is or will be committed. All other
 *       in-sync and eligible replicas have fetched from this leader, and so have truncated the records that it lacks.
 *   <li>The end is compared with the logs as they are at the election. If they have lost it, the partition waits.
 * </ol>
 *
 * The argument holds for any number of replicas and any {@code min.insync.replicas}. Being out of sync is not enough:
 * the replica may have left a moment ago, or be catching up, and so have flushed records that the others lose.
 *
 * @param lastEpoch the leader epoch of the record before {@code endOffset}
 */
public record AbsentLog(int replica, long endOffset, int lastEpoch) {
    private static final int NO_EPOCH = -1;

    /** The size of a note in a tagged field, which has its three numbers in their order. */
    private static final int BYTES = Integer.BYTES + Long.BYTES + Integer.BYTES;

    /** A note at the end of a log with these leader epochs. */
    public static AbsentLog atEnd(int replica, long logEndOffset, List<EpochEntry> epochs) {
        return new AbsentLog(replica, logEndOffset, epochBefore(logEndOffset, epochs));
    }

    /** True if a log has the last record of this note, or has deleted it by retention. */
    public boolean isCoveredBy(long logEndOffset, List<EpochEntry> epochs) {
        int epoch = epochBefore(endOffset, epochs);
        return logEndOffset >= endOffset && (epoch == lastEpoch || epoch == NO_EPOCH);
    }

    private static int epochBefore(long offset, List<EpochEntry> epochs) {
        return epochs.reversed().stream()
                .filter(entry -> entry.startOffset() < offset)
                .mapToInt(EpochEntry::epoch)
                .findFirst()
                .orElse(NO_EPOCH);
    }

    /** The tagged fields of a record or request that has {@code notes}; none if they equal {@code usual}. */
    public static List<RawTaggedField> fieldsOf(List<AbsentLog> notes, List<AbsentLog> usual) {
        if (notes.equals(usual)) {
            return List.of();
        }
        ByteBuffer bytes = ByteBuffer.allocate(notes.size() * BYTES);
        notes.forEach(note -> bytes.putInt(note.replica).putLong(note.endOffset).putInt(note.lastEpoch));
        return List.of(new RawTaggedField(PrivateTags.ABSENT_LOGS, bytes.array()));
    }

    /** Undoes {@link #fieldsOf}. */
    public static List<AbsentLog> in(List<RawTaggedField> fields, List<AbsentLog> usual) {
        for (RawTaggedField field : fields) {
            if (field.tag() == PrivateTags.ABSENT_LOGS) {
                List<AbsentLog> notes = new ArrayList<>();
                for (ByteBuffer bytes = ByteBuffer.wrap(field.data()); bytes.remaining() >= BYTES; ) {
                    notes.add(new AbsentLog(bytes.getInt(), bytes.getLong(), bytes.getInt()));
                }
                return notes;
            }
        }
        return usual;
    }
}
