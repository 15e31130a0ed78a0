package io.ottla.tools.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.csv.CsvInput;
import io.ottla.tools.decode.ByteText;
import io.ottla.tools.encode.Doubts;
import io.ottla.tools.encode.Draft;
import io.ottla.tools.encode.Drafts;
import io.ottla.tools.encode.Input;
import io.ottla.tools.registry.LazyRegistry;
import io.ottla.tools.registry.Part;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/** Turns the input of {@code ottla write} into the records of one topic. */
final class Writing {
    /** The largest record. A topic's own limit is usually lower. */
    static final int RECORD_BYTES_MAX = 16 << 20;

    private final String topic;
    private final Arguments options;
    private final Consumer<String> warnings;
    private final Doubts doubts;
    private final LineForm form;
    private final boolean isCsv;
    private final Placement placement;
    private final Payloads payloads;
    private final List<Header> addedHeaders;
    private final Optional<Draft.Content> givenKey;
    private Optional<Retention> retention = Optional.empty();
    private boolean hasKeys;

    Writing(String topic, Arguments options, LazyRegistry registry, Consumer<String> warnings) {
        this.topic = topic;
        this.options = options;
        this.warnings = warnings;
        this.doubts = new Doubts(options, warnings);
        this.form = new LineForm(options, this::hasSchemaOfObjects, doubts, warnings);
        this.isCsv = WriteOptions.isCsv(options);
        this.placement = new Placement(options, doubts, warnings);
        this.addedHeaders =
                options.all(WriteOptions.HEADER).stream().map(Writing::headerOf).toList();
        this.givenKey = options.value(WriteOptions.KEY).map(Draft.Text::of);
        this.payloads = new Payloads(topic, options, registry, doubts, warnings);
    }

    private static Header headerOf(String text) {
        String[] parts = text.split("=", 2);
        if (parts.length < 2) {
            throw new WrongUseException("--header takes NAME=VALUE, and not '" + text + "'");
        }
        return new RecordHeader(parts[0], parts[1].getBytes(UTF_8));
    }

    /** Lets partitions and checks depend on the records that the topic has. */
    void lookInto(org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer) {
        if (!options.has(WriteOptions.NO_LOOKUP)) {
            TopicKeys existing = new TopicKeys(consumer, topic, warnings::accept);
            placement.lookInto(existing);
            payloads.lookInto(existing);
        }
    }

    /** For a topic that does not exist, and that the first record would create. */
    void checkNewName(Collection<String> existing) {
        SimilarNames.find(topic, existing)
                .ifPresent(similar -> doubts.raise("there is no topic '" + topic + "'; did you mean '" + similar
                        + "'? If not, create the topic by 'ottla topics create " + topic + "'"));
    }

    /** @param settings those of the producer, which lead to the cluster, and may name a partitioner */
    void respect(Map<String, Object> settings) {
        retention = Optional.of(new Retention(topic, settings, doubts, warnings));
        if (settings.containsKey("partitioner.class")
                || Boolean.parseBoolean(
                        String.valueOf(settings.get("partitioner.ignore.keys")).strip())) {
            placement.leaveKeysToProducer();
        }
    }

    private boolean hasSchemaOfObjects() {
        return payloads.fieldsOf(Part.VALUE).stream()
                .anyMatch(field -> !field.name().equals(ParsedSchema.WHOLE));
    }

    boolean isCsv() {
        return isCsv;
    }

    /** Refuses CSV that has a malformed row, or one that does not fit the schema. */
    void checkCsv(InputStream in) {
        csvOf(in, _ -> {}).forEach(payloads::recordOf);
    }

    private Drafts csvOf(InputStream in, Consumer<String> notes) {
        return new CsvInput(in, options, payloads::fieldsOf, options.has(WriteOptions.KEYS), doubts, notes)
                .withKeyOfAll(options.value(WriteOptions.KEY));
    }

    Drafts drafts(InputStream in) {
        if (isCsv) {
            return csvOf(in, warnings);
        }
        return options.has(WriteOptions.WHOLE)
                ? new WholeInput(in, options.has(AddedOptions.ENCODE))
                : new Input(in, form).withPreview(placement::preview).withMergedPartitions();
    }

    /** Returns the draft's record, and for a tombstone a copy for each further partition that has its key. */
    List<ProducerRecord<byte[], byte[]>> recordsOf(Draft draft, int partitionCount) {
        ProducerRecord<byte[], byte[]> record = recordOf(draft, partitionCount);
        if (record.timestamp() != null) {
            retention.ifPresent(ofTopic -> ofTopic.check(System.currentTimeMillis() - record.timestamp()));
        }
        if (record.value() != null || record.key() == null) {
            return List.of(record);
        }
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>(List.of(record));
        for (int partition : placement.furtherPartitionsOf(draft, record.key(), partitionCount)) {
            records.add(
                    new ProducerRecord<>(topic, partition, record.timestamp(), record.key(), null, record.headers()));
        }
        return Collections.unmodifiableList(records);
    }

    /** True if a record so far had a key. */
    boolean hasKeys() {
        return hasKeys;
    }

    /** Tells what the whole input has shown. */
    void report() {
        payloads.report();
        placement.report();
    }

    ProducerRecord<byte[], byte[]> recordOf(Draft draft, int partitionCount) {
        ProducerRecord<byte[], byte[]> record =
                payloads.recordOf(givenKey.isPresent() ? draft.with(givenKey.get(), draft.value()) : draft);
        hasKeys |= record.key() != null;
        addedHeaders.forEach(record.headers()::add);
        return new ProducerRecord<>(
                topic,
                placement.partitionOf(draft, record.key(), partitionCount).orElse(null),
                options.has(WriteOptions.NEW_TIMESTAMPS)
                        ? null
                        : draft.timestampMs().orElse(null),
                record.key(),
                record.value(),
                record.headers());
    }

    /** An input that is one value. */
    private record WholeInput(InputStream in, boolean isJson) implements Drafts {
        @Override
        public long lineNumber() {
            return 1;
        }

        @Override
        public long forEach(Consumer<Draft> action) {
            byte[] bytes;
            try {
                bytes = in.readNBytes(RECORD_BYTES_MAX + 1);
            } catch (IOException unreadable) {
                throw new FailedException("cannot read the input: " + unreadable.getMessage());
            }
            if (bytes.length > RECORD_BYTES_MAX) {
                throw new FailedException(
                        "the input has more than " + RECORD_BYTES_MAX + " bytes, the limit of --whole");
            }
            if (isJson && !ByteText.isUtf8(bytes)) {
                throw new FailedException("the input is not text in UTF-8; save the file in that encoding");
            }
            action.accept(Draft.of(
                    Draft.Bytes.NULL, isJson ? Draft.Text.of(new String(bytes, UTF_8)) : new Draft.Bytes(bytes)));
            return 1;
        }
    }
}
