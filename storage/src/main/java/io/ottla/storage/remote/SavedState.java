package io.ottla.storage.remote;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.storage.object.ReadRoom;
import io.ottla.storage.object.TooLargeException;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The objects that a restore needs beside the segments, as lines of JSON in gzip. The methods block.
 *
 * <pre>
 *   ottla/topics                 all topics, also those of former clusters
 *   ottla/offsets/ID/PARTITION   the groups in a partition of __consumer_offsets, whose topic id is ID
 * </pre>
 *
 * <p>A cluster that begins anew has another ID, even with its old cluster id. So it cannot replace the saved offsets.
 */
public record SavedState(Bucket bucket) {

    private static final String TOPICS = "topics";
    private static final String OFFSETS = "offsets/";

    private static final PackedLines<SavedOffset> OFFSET_LINES =
            new PackedLines<>(offset -> offset.toJson().toString(), line -> parse(line, SavedOffset::of), HeapCost::of);

    private record Place(String groupId, RemotePartition partition) {}

    /** The topics, with those of the latest cluster last. */
    public List<SavedTopic> topics() throws IOException {
        String key = bucket.keys().own(TOPICS);
        try (ReadRoom.Claim claim = bucket.room().forObject(key)) {
            return topicLines()
                    .readOrNone(bucket.store(), key, claim)
                    .orElseThrow(() -> new IOException("the object " + key
                            + " is damaged. If that lasts, delete it: it holds the topics' settings, but no records"));
        }
    }

    /** For one object. Topics with equal defaults take the heap for them once. */
    private static PackedLines<SavedTopic> topicLines() {
        Map<Map<String, String>, Map<String, String>> known = new HashMap<>();
        Set<Map<String, String>> counted = new HashSet<>();
        return new PackedLines<>(
                topic -> topic.toJson().toString(),
                line -> parse(line, json -> SavedTopic.of(json, known)),
                topic -> HeapCost.of(topic) + (counted.add(topic.defaults()) ? HeapCost.of(topic.defaults()) : 0));
    }

    public void saveTopics(List<SavedTopic> topics) throws IOException {
        bucket.store().put(bucket.keys().own(TOPICS), topicLines().pack(topics));
    }

    /**
     * The latest offset of each group in each partition.
     *
     * @param leftOut gets a line for each object that is left out, with its key and the reason
     */
    public List<SavedOffset> offsets(Consumer<String> leftOut) throws IOException {
        String prefix = bucket.keys().own(OFFSETS);
        Map<Place, SavedOffset> latest = new LinkedHashMap<>();
        try (ReadRoom.Claim claim = bucket.room().forListing(prefix)) {
            SortedSet<String> keys = new TreeSet<>();
            bucket.store().list(prefix, object -> {
                claim.take(HeapCost.of(object));
                keys.add(object.key());
            });
            for (String key : keys) {
                for (SavedOffset offset : offsetsIn(key, claim, leftOut)) {
                    latest.merge(
                            new Place(offset.group().id(), offset.partition()),
                            offset,
                            (one, other) -> one.leaderEpoch() > other.leaderEpoch() ? one : other);
                }
            }
        }
        return List.copyOf(latest.values());
    }

    private List<SavedOffset> offsetsIn(String key, ReadRoom.Claim claim, Consumer<String> leftOut) throws IOException {
        long beforeBytes = claim.bytes();
        try {
            Optional<List<SavedOffset>> offsets = OFFSET_LINES.readOrNone(bucket.store(), key, claim);
            if (offsets.isPresent()) {
                return offsets.get();
            }
            leftOut.accept("the object " + key + " is damaged");
        } catch (TooLargeException tooLarge) {
            leftOut.accept("the object " + key + " is damaged or needs a larger OTTLA_HEAP");
        }
        claim.shrinkTo(beforeBytes);
        return List.of();
    }

    /** Saves the offsets in a partition of {@code __consumer_offsets}, unless the bucket has just these. */
    public void saveOffsets(RemotePartition source, List<SavedOffset> offsets) throws IOException {
        String key = bucket.keys().own(OFFSETS + source.topicId() + "/" + source.partition());
        if (!has(key, offsets)) {
            bucket.store().put(key, OFFSET_LINES.pack(offsets));
        }
    }

    private boolean has(String key, List<SavedOffset> offsets) throws IOException {
        try (ReadRoom.Claim claim = bucket.room().forObject(key)) {
            return OFFSET_LINES.readOrNone(bucket.store(), key, claim).equals(Optional.of(offsets));
        } catch (TooLargeException replaceable) {
            return false;
        }
    }

    private static <T> T parse(String line, Function<JsonFields, T> reader) {
        try {
            return reader.apply(new JsonFields(Json.object(line)));
        } catch (Json.InvalidJsonException | ArithmeticException malformed) {
            throw new IllegalArgumentException(malformed);
        }
    }
}
