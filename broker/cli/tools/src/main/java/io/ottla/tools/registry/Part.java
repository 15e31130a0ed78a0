package io.ottla.tools.registry;

import io.ottla.registry.image.SubjectName;
import io.ottla.registry.payload.Framed;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The parts of a record that may have a schema. */
public enum Part {
    KEY("key", Framed.KEY_HEADER),
    VALUE("value", Framed.VALUE_HEADER);

    private final String field;
    private final String header;

    Part(String field, String header) {
        this.field = field;
        this.header = header;
    }

    /** Its name in JSON, in options and in messages. */
    public String field() {
        return field;
    }

    /** The header that may name its schema. */
    public String header() {
        return header;
    }

    /** Returns this part of a record, which may be null. */
    public byte[] of(ConsumerRecord<byte[], byte[]> record) {
        return this == KEY ? record.key() : record.value();
    }

    public SubjectName subjectOf(String topic) {
        return SubjectName.ofTopic(topic, this == KEY);
    }
}
