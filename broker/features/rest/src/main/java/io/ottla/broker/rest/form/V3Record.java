package io.ottla.broker.rest.form;

import io.ottla.broker.rest.send.Outgoing;
import io.ottla.broker.rest.send.Receipt;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.batch.RecordHeader;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** One record in v3, from its JSON to its delivery report. A mistake in one record leaves the others alone. */
final class V3Record {
    private Optional<String> id = Optional.empty();
    private OptionalInt partition = OptionalInt.empty();
    private OptionalLong timestampMs = OptionalLong.empty();
    private List<RecordHeader> headers = List.of();
    private Optional<V3Content> key = Optional.empty();
    private Optional<V3Content> value = Optional.empty();

    private Optional<Encoding.Encoded> encodedKey = Optional.empty();
    private Optional<Encoding.Encoded> encodedValue = Optional.empty();

    /** After {@link #storeAll}, exactly one of these two is null. */
    private Problem problem;

    private Receipt.Stored stored;

    /** One element of {@code headers}. */
    private static final class Header {
        private String name;
        private ByteBuffer value;

        static RecordHeader read(JsonInput in) {
            Header header = new Header();
            in.fields("A header", field -> {
                switch (field) {
                    case "name" -> header.name = in.text();
                    case "value" -> header.value = Encoding.fromBase64(in.text(), "value of a header");
                    default -> throw in.unknownField("name and value");
                }
            });
            if (header.name == null) {
                throw in.mistake("A header needs a \"name\"");
            }
            return new RecordHeader(header.name, header.value);
        }
    }

    private V3Record() {}

    /** @param hasId whether the record is an entry of a batch */
    static V3Record read(JsonInput in, boolean hasId) {
        V3Record record = new V3Record();
        in.fields("A record", name -> {
            if (hasId && name.equals("id")) {
                record.id = Optional.of(in.text());
            } else {
                record.readField(name, in);
            }
        });
        return record;
    }

    /** Stands for a record that cannot be read. */
    static V3Record failed(Problem problem) {
        V3Record record = new V3Record();
        record.problem = problem;
        return record;
    }

    private void readField(String name, JsonInput in) {
        switch (name) {
            case "partition_id" -> partition = OptionalInt.of(in.number());
            case "headers" -> headers = in.list(Header::read);
            case "key" -> key = Optional.of(new V3Content(in, name));
            case "value" -> value = Optional.of(new V3Content(in, name));
            case "timestamp" -> timestampMs = OptionalLong.of(timestampIn(in));
            default -> throw in.unknownField("partition_id, headers, key, value and timestamp");
        }
    }

    private static long timestampIn(JsonInput in) {
        try {
            long ms = Instant.parse(in.text()).toEpochMilli();
            if (ms >= 0) {
                return ms;
            }
        } catch (DateTimeException | ArithmeticException other) {
            // The mistake below shows the form.
        }
        throw in.mistake("\"timestamp\" must be a time since 1970, such as 2026-03-01T12:00:00Z");
    }

    Optional<String> id() {
        return id;
    }

    /** Stores those of the records that have no mistake. */
    static void storeAll(List<V3Record> records, Target target) throws InterruptedException {
        List<V3Record> sent = new ArrayList<>();
        List<Outgoing> outgoing = new ArrayList<>();
        for (V3Record record : records) {
            try {
                if (record.problem == null) {
                    outgoing.add(record.encode(target));
                    sent.add(record);
                }
            } catch (Problem problem) {
                record.problem = problem;
            }
        }
        List<Receipt> receipts = sent.isEmpty() ? List.of() : target.store(outgoing);
        for (int index = 0; index < sent.size(); index++) {
            switch (receipts.get(index)) {
                case Receipt.Stored stored -> sent.get(index).stored = stored;
                case Receipt.Failed failed -> sent.get(index).problem = Problem.of(failed);
            }
        }
    }

    private Outgoing encode(Target target) throws InterruptedException {
        if (key.isPresent()) {
            encodedKey = Optional.of(key.get().encode(target.encoding(), true));
        }
        if (value.isPresent()) {
            encodedValue = Optional.of(value.get().encode(target.encoding(), false));
        }
        return new Outgoing(
                partition,
                timestampMs.orElse(target.nowMs()),
                encodedKey.map(Encoding.Encoded::bytes).orElse(null),
                encodedValue.map(Encoding.Encoded::bytes).orElse(null),
                headers);
    }

    boolean isStored() {
        return stored != null;
    }

    /** The delivery report. An entry of a batch has its id, and an error code only if it has failed. */
    JsonObject report(Target target) {
        JsonObject report = isStored() ? new JsonObject() : problem.toJson();
        id.ifPresent(own -> report.put("id", own));
        if (!isStored()) {
            return report;
        }
        if (id.isEmpty()) {
            report.put("error_code", HttpURLConnection.HTTP_OK);
        }
        report.put("cluster_id", target.clusterId())
                .put("topic_name", target.topicName())
                .put("partition_id", stored.partition())
                .put("offset", stored.offset())
                .put("timestamp", Instant.ofEpochMilli(stored.timestampMs()).toString());
        encodedKey.ifPresent(encoded -> report.put("key", describe(encoded)));
        encodedValue.ifPresent(encoded -> report.put("value", describe(encoded)));
        return report;
    }

    private static JsonObject describe(Encoding.Encoded encoded) {
        JsonObject json =
                new JsonObject().put("type", encoded.format().map(Format::name).orElse(null));
        encoded.schema()
                .ifPresent(version -> json.put("subject", version.subject().toString())
                        .put("schema_id", version.id())
                        .put("schema_version", version.number()));
        return json.put("size", encoded.bytes() == null ? 0 : encoded.bytes().remaining());
    }
}
