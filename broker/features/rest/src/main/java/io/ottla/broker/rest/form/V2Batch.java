package io.ottla.broker.rest.form;

import io.ottla.broker.rest.send.Outgoing;
import io.ottla.broker.rest.send.Receipt;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.registry.image.Version;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * {@code POST /topics/NAME} and {@code POST /topics/NAME/partitions/ID}. A mistake in any record refuses the whole request,
 * and nothing is stored. A record that the broker refuses has an error in its place among the offsets.
 */
public final class V2Batch {
    private static final int LASTING_ERROR = 1;
    private static final int RETRIABLE_ERROR = 2;

    private final Format format;
    private final OptionalInt partitionOfPath;
    private final Part keys = new Part(true);
    private final Part values = new Part(false);
    private List<Entry> entries = List.of();

    /** One element of {@code records}. */
    private static final class Entry {
        private Datum key = Datum.NULL;
        private Datum value = Datum.NULL;
        private OptionalInt partition = OptionalInt.empty();

        Entry(JsonInput in) {
            in.fields("A record", name -> {
                switch (name) {
                    case "key" -> key = in.datum();
                    case "value" -> value = in.datum();
                    case "partition" -> partition = OptionalInt.of(in.number());
                    default -> throw in.unknownField("key, value and partition. Headers and timestamps need v3");
                }
            });
        }
    }

    /** The schema of all keys, or of all values. */
    private final class Part {
        private final boolean isKey;
        private Optional<String> text = Optional.empty();
        private OptionalInt id = OptionalInt.empty();

        /** The id of the schema that was used; -1 if none was. */
        private int usedId = -1;

        Part(boolean isKey) {
            this.isKey = isKey;
        }

        ByteBuffer encode(Datum datum, Encoding encoding) throws InterruptedException {
            var wish = new SchemaWish(Optional.of(format), Optional.empty(), false, id, OptionalInt.empty(), text);
            if (wish.needsSchema() && !wish.namesSchema() && !(datum instanceof Datum.Null)) {
                throw isKey
                        ? new Problem(Problem.NO_KEY_SCHEMA, "The keys need key_schema or key_schema_id")
                        : new Problem(Problem.NO_VALUE_SCHEMA, "The values need value_schema or value_schema_id");
            }
            if (wish.namesSchema() && !wish.needsSchema()) {
                throw new Problem(
                        Problem.INVALID, "A schema needs a Content-Type such as application/vnd.kafka.avro.v2+json");
            }
            Encoding.Encoded encoded = encoding.encode(datum, wish, isKey);
            usedId = encoded.schema().map(Version::id).orElse(usedId);
            return encoded.bytes();
        }
    }

    private V2Batch(Format format, OptionalInt partitionOfPath) {
        this.format = format;
        this.partitionOfPath = partitionOfPath;
    }

    /** @param partition the one in the path, for the records that name none */
    public static byte[] answer(ByteBuffer body, Format format, OptionalInt partition, Target target)
            throws InterruptedException {
        return JsonInput.whole(body, Problem.INVALID, new V2Batch(format, partition)::read)
                .store(target);
    }

    private V2Batch read(JsonInput in) {
        in.fields("The body", name -> {
            switch (name) {
                case "records" -> entries = in.list(Entry::new);
                case "key_schema" -> keys.text = Optional.of(in.text());
                case "key_schema_id" -> keys.id = OptionalInt.of(in.number());
                case "value_schema" -> values.text = Optional.of(in.text());
                case "value_schema_id" -> values.id = OptionalInt.of(in.number());
                default ->
                    throw in.unknownField("records, key_schema, key_schema_id, value_schema and value_schema_id");
            }
        });
        if (entries.isEmpty()) {
            throw in.mistake("\"records\" must have at least one record");
        }
        return this;
    }

    private byte[] store(Target target) throws InterruptedException {
        List<Outgoing> records = new ArrayList<>(entries.size());
        for (Entry entry : entries) {
            records.add(encode(entry, records.size(), target));
        }
        int count = target.partitionCount();
        for (Outgoing record : records) {
            if (record.partition().orElse(0) >= count) {
                throw new Problem(
                        Problem.NO_PARTITION_IN_V2,
                        "The topic has no partition " + record.partition().getAsInt());
            }
        }
        return new JsonObject()
                .put("offsets", target.store(records), V2Batch::toJson)
                .putKnown("key_schema_id", keys.usedId)
                .putKnown("value_schema_id", values.usedId)
                .toBytes();
    }

    private Outgoing encode(Entry entry, int index, Target target) throws InterruptedException {
        try {
            return new Outgoing(
                    entry.partition.isPresent() ? entry.partition : partitionOfPath,
                    target.nowMs(),
                    keys.encode(entry.key, target.encoding()),
                    values.encode(entry.value, target.encoding()),
                    List.of());
        } catch (Problem problem) {
            throw new Problem(problem.code(), "records[" + index + "]: " + problem.getMessage());
        }
    }

    private static JsonObject toJson(Receipt receipt) {
        return switch (receipt) {
            case Receipt.Stored stored ->
                new JsonObject()
                        .put("partition", stored.partition())
                        .put("offset", stored.offset())
                        .putNull("error_code")
                        .putNull("error");
            case Receipt.Failed failed -> {
                Problem problem = Problem.of(failed);
                yield new JsonObject()
                        .putNull("partition")
                        .putNull("offset")
                        .put("error_code", problem.code() == Problem.RETRIABLE ? RETRIABLE_ERROR : LASTING_ERROR)
                        .put("error", problem.getMessage());
            }
        };
    }
}
