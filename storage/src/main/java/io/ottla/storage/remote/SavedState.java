package io.ottla.storage.remote;

import io.ottla.storage.json.Json;
import io.ottla.storage.json.JsonFields;
import io.ottla.storage.json.JsonObject;
import io.ottla.storage.object.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** The topics, with those of the latest cluster last. */
    public List<SavedTopic> topics() throws IOException {
        String key = bucket.keys().own(TOPICS);
        return read(key, SavedTopic::of)
                .orElseThrow(() -> new IOException("the object " + key
                        + " is damaged. If that lasts, delete it: it holds the topics' settings, but no records"));
    }

    public void saveTopics(List<SavedTopic> topics) throws IOException {
        write(bucket.keys().own(TOPICS), topics, SavedTopic::toJson);
    }

    /**
     * The latest offset of each group in each partition.
     *
     * @param damaged gets the key of each object that is left out
     */
    public List<SavedOffset> offsets(Consumer<String> damaged) throws IOException {
        record Place(String groupId, RemotePartition partition) {}
        Map<Place, SavedOffset> latest = new LinkedHashMap<>();
        List<StoredObject> objects = bucket.store().list(bucket.keys().own(OFFSETS));
        for (String key : objects.stream().map(StoredObject::key).sorted().toList()) {
            Optional<List<SavedOffset>> offsets = read(key, SavedOffset::of);
            if (offsets.isEmpty()) {
                damaged.accept(key);
            }
            for (SavedOffset offset : offsets.orElse(List.of())) {
                latest.merge(
                        new Place(offset.group().id(), offset.partition()),
                        offset,
                        (one, other) -> one.leaderEpoch() > other.leaderEpoch() ? one : other);
            }
        }
        return List.copyOf(latest.values());
    }

    /** Saves the offsets in a partition of {@code __consumer_offsets}, unless the bucket has just these. */
    public void saveOffsets(RemotePartition source, List<SavedOffset> offsets) throws IOException {
        String key = bucket.keys().own(OFFSETS + source.topicId() + "/" + source.partition());
        if (!read(key, SavedOffset::of).equals(Optional.of(offsets))) {
            write(key, offsets, SavedOffset::toJson);
        }
    }

    private <T> void write(String key, List<T> items, Function<T, JsonObject> toJson) throws IOException {
        bucket.store()
                .put(
                        key,
                        PackedLines.pack(items.stream()
                                .map(toJson)
                                .map(JsonObject::toString)
                                .toList()));
    }

    /** Empty if the object is damaged. A missing object has no items. */
    private <T> Optional<List<T>> read(String key, Function<JsonFields, T> reader) throws IOException {
        Optional<byte[]> content = bucket.store().find(key);
        return content.isEmpty()
                ? Optional.of(List.of())
                : PackedLines.unpack(content.get()).flatMap(lines -> parse(lines, reader));
    }

    private static <T> Optional<List<T>> parse(List<String> lines, Function<JsonFields, T> reader) {
        try {
            List<T> items = new ArrayList<>();
            for (String line : lines) {
                items.add(reader.apply(new JsonFields(Json.object(line))));
            }
            return Optional.of(items);
        } catch (Json.InvalidJsonException | IllegalArgumentException | ArithmeticException malformed) {
            return Optional.empty();
        }
    }
}
