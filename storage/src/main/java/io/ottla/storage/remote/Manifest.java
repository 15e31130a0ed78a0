package io.ottla.storage.remote;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.retention.Arrivals;
import io.ottla.wire.io.Uuid;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The JSON of an object {@code .rsm-manifest}. Aiven's plug-in refuses fields that it does not know. */
public final class Manifest {
    /** The plug-in downloads a segment in chunks of the size that its manifest names. */
    private static final int CHUNK_BYTES = 4 << 20;

    /** A field of our own. It lies in the part of the manifest that Aiven's plug-in does not read. */
    private static final String ARRIVED = "ottlaArrivedMs";

    private Manifest() {}

    /** The form of a summary's copy of the manifests. */
    static PackedLines<RemoteSegment> linesOf(RemotePartition partition) {
        return new PackedLines<>(Manifest::format, line -> parse(partition, line), HeapCost::of);
    }

    /** The manifest, in one line. */
    public static String format(RemoteSegment segment) {
        JsonObject indexes = new JsonObject();
        for (IndexKind kind : IndexKind.values()) {
            RemoteSegment.Place place = segment.indexes().get(kind);
            if (kind == IndexKind.TRANSACTION && place.sizeBytes() == 0) {
                indexes.putNull(nameOf(kind));
            } else {
                indexes.put(
                        nameOf(kind),
                        new JsonObject().put("position", place.position()).put("size", place.sizeBytes()));
            }
        }
        JsonObject chunks = new JsonObject()
                .put("type", "fixed")
                .put("originalChunkSize", CHUNK_BYTES)
                .put("originalFileSize", segment.sizeBytes())
                .put("transformedChunkSize", CHUNK_BYTES)
                .put("finalTransformedChunkSize", (segment.sizeBytes() - 1) % CHUNK_BYTES + 1);
        return new JsonObject()
                .put("version", "1")
                .put("chunkIndex", chunks)
                .put("segmentIndexes", indexes)
                .put("compression", false)
                .put("remoteLogSegmentMetadata", metadata(segment))
                .toString();
    }

    private static JsonObject metadata(RemoteSegment segment) {
        RemotePartition partition = segment.partition();
        JsonObject name = new JsonObject().put("topic", partition.topic()).put("partition", partition.partition());
        JsonObject owner =
                new JsonObject().put("topicId", partition.topicId().toString()).put("topicPartition", name);
        JsonObject id = new JsonObject()
                .put("topicIdPartition", owner)
                .put("id", segment.id().toString());
        JsonObject epochs = new JsonObject();
        segment.epochs().forEach(entry -> epochs.put(Integer.toString(entry.epoch()), entry.startOffset()));
        JsonObject metadata = new JsonObject()
                .put("remoteLogSegmentId", id)
                .put("startOffset", segment.baseOffset())
                .put("endOffset", segment.nextOffset() - 1)
                .put("maxTimestampMs", segment.maxTimestampMs())
                .put("brokerId", segment.brokerId())
                .put("eventTimestampMs", segment.uploadedMs())
                .put("segmentLeaderEpochs", epochs)
                .put("txnIdxEmpty", !segment.hasAbortedTransactions());
        return segment.arrivedMs() < 0 ? metadata : metadata.put(ARRIVED, segment.arrivedMs());
    }

    /** @throws IllegalArgumentException with the reason why the segment cannot be used */
    public static RemoteSegment parse(RemotePartition partition, String text) {
        try {
            return read(partition, new JsonFields(Json.object(text)));
        } catch (Json.InvalidJsonException | ArithmeticException malformed) {
            throw new IllegalArgumentException("it is damaged", malformed);
        }
    }

    private static RemoteSegment read(RemotePartition partition, JsonFields manifest) {
        if (!manifest.get("version", String.class).equals("1")) {
            throw new IllegalArgumentException("its version is not 1");
        }
        if (manifest.get("compression", Boolean.class) || manifest.has("encryption")) {
            throw new IllegalArgumentException("Aiven's plug-in has compressed or encrypted its segment");
        }
        JsonFields metadata = manifest.object("remoteLogSegmentMetadata");
        JsonFields id = metadata.object("remoteLogSegmentId");
        JsonFields name = id.object("topicIdPartition").object("topicPartition");
        // With the prefix "prod", the topic "orders" of the prefix "prod2" looks like a topic "2orders".
        if (!name.get("topic", String.class).equals(partition.topic())) {
            throw new IllegalArgumentException("it names another topic, so it may belong to a longer key prefix");
        }
        return new RemoteSegment(
                partition,
                Uuid.parse(id.get("id", String.class)),
                metadata.number("startOffset"),
                metadata.number("endOffset") + 1,
                manifest.object("chunkIndex").integer("originalFileSize"),
                metadata.number("maxTimestampMs"),
                epochs(metadata.object("segmentLeaderEpochs")),
                places(manifest.object("segmentIndexes")),
                metadata.integer("brokerId"),
                metadata.number("eventTimestampMs"),
                metadata.has(ARRIVED) ? metadata.number(ARRIVED) : Arrivals.NO_TIME);
    }

    private static List<EpochEntry> epochs(JsonFields starts) {
        return starts.values().keySet().stream()
                .map(Object::toString)
                .map(epoch -> new EpochEntry(Integer.parseInt(epoch), starts.number(epoch)))
                .sorted(Comparator.comparingInt(EpochEntry::epoch))
                .toList();
    }

    private static Map<IndexKind, RemoteSegment.Place> places(JsonFields indexes) {
        Map<IndexKind, RemoteSegment.Place> places = new EnumMap<>(IndexKind.class);
        for (IndexKind kind : IndexKind.values()) {
            if (kind == IndexKind.TRANSACTION && !indexes.has(nameOf(kind))) {
                places.put(kind, RemoteSegment.Place.NONE);
            } else {
                JsonFields place = indexes.object(nameOf(kind));
                if (place.integer("position") < 0 || place.integer("size") < 0) {
                    throw new IllegalArgumentException("it gives an index a negative place");
                }
                places.put(kind, new RemoteSegment.Place(place.integer("position"), place.integer("size")));
            }
        }
        return places;
    }

    private static String nameOf(IndexKind kind) {
        return switch (kind) {
            case OFFSET -> "offset";
            case TIMESTAMP -> "timestamp";
            case PRODUCER_SNAPSHOT -> "producerSnapshot";
            case LEADER_EPOCH -> "leaderEpoch";
            case TRANSACTION -> "transaction";
        };
    }
}
