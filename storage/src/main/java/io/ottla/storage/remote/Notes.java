package io.ottla.storage.remote;

import io.ottla.storage.object.MissingObjectException;
import io.ottla.storage.object.ReadRoom;
import io.ottla.storage.object.StoredObject;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The objects that leaders have left beside a partition's segments.
 *
 * @param summaries sorted, the newest last
 * @param drops the segments that each note of a drop names
 */
record Notes(List<Summary> summaries, List<Erasure> erasures, Map<StoredObject, List<Uuid>> drops) {
    private static final Pattern EPOCH_AND_OFFSET = Pattern.compile(".*/(\\d{1,9})-(\\d{1,18})\\.\\w+");

    static Notes read(Bucket bucket, RemotePartition partition) throws IOException {
        String prefix = bucket.keys().notesOf(partition);
        var notes = new Notes(new ArrayList<>(), new ArrayList<>(), new LinkedHashMap<>());
        try (ReadRoom.Claim claim = bucket.room().forListing(prefix)) {
            bucket.store().list(prefix, note -> notes.add(bucket, note, claim));
        }
        notes.summaries.sort(null);
        return notes;
    }

    private void add(Bucket bucket, StoredObject note, ReadRoom.Claim claim) throws IOException {
        Optional<Summary> summary = summaryIn(note);
        Optional<Erasure> erasure = parse(note, RemoteKeys.ERASED, Erasure::new);
        if (summary.isPresent() || erasure.isPresent()) {
            claim.take(HeapCost.ID);
            summary.ifPresent(summaries::add);
            erasure.ifPresent(erasures::add);
        } else if (note.key().endsWith(RemoteKeys.DROPPED)) {
            Optional<List<Uuid>> ids = droppedBy(bucket, note.key());
            if (ids.isPresent()) {
                claim.take(HeapCost.of(note) + (long) HeapCost.ID * ids.get().size());
                drops.put(note, ids.get());
            }
        }
    }

    private static Optional<List<Uuid>> droppedBy(Bucket bucket, String key) throws IOException {
        try (ReadRoom.Claim claim = bucket.room().forObject(key)) {
            return Optional.of(PackedLines.IDS
                    .read(bucket.store(), key, claim)
                    .orElseThrow(() -> new IOException("the object " + key + " is damaged; delete it")));
        } catch (MissingObjectException deletedSinceListed) {
            return Optional.empty();
        }
    }

    static Optional<Summary> summaryIn(StoredObject note) {
        return parse(note, RemoteKeys.SUMMARY, Summary::new);
    }

    private static <T> Optional<T> parse(StoredObject note, String ending, BiFunction<Integer, Long, T> kind) {
        Matcher key = EPOCH_AND_OFFSET.matcher(note.key());
        return note.key().endsWith(ending) && key.matches()
                ? Optional.of(kind.apply(Integer.parseInt(key.group(1)), Long.parseLong(key.group(2))))
                : Optional.empty();
    }
}
