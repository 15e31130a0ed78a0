package io.ottla.registry.topic;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.VersionKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The meaning of a record's key, however it is spelled.
 *
 * @param version 0 unless the type is {@code SCHEMA}
 */
record Key(Type type, SubjectName subject, int version) implements Comparable<Key> {

    enum Type {
        SCHEMA,
        DELETE_SUBJECT,
        CLEAR_SUBJECT,
        CONFIG,
        MODE,
        NOOP
    }

    static final Key NOOP = new Key(Type.NOOP, SubjectName.GLOBAL, 0);

    /** Confluent's registry writes this key without blanks at each start. With them, compaction keeps both records. */
    private static final String NOOP_WITH_BLANKS = "{\"keytype\": \"NOOP\", \"magic\": 0}";

    static Key of(VersionKey version) {
        return new Key(Type.SCHEMA, version.subject(), version.number());
    }

    /** Empty for a type that only another registry knows. */
    static Optional<Key> in(JsonFields json) {
        String name = json.text("keytype");
        return Stream.of(Type.values())
                .filter(type -> type.name().equals(name))
                .findFirst()
                .map(type -> {
                    SubjectName subject =
                            json.has("subject") ? SubjectName.parse(json.text("subject")) : SubjectName.GLOBAL;
                    int version = type == Type.SCHEMA ? json.integer("version") : 0;
                    if (version < 0) {
                        throw new IllegalArgumentException("its version is negative");
                    }
                    return new Key(type, subject, version);
                });
    }

    VersionKey versionKey() {
        return new VersionKey(subject, version);
    }

    /** The subject in keys and values; null for the whole registry. */
    String subjectField() {
        return subject.equals(SubjectName.GLOBAL) && type != Type.SCHEMA ? null : subject.toString();
    }

    String spelling() {
        if (type == Type.NOOP) {
            return NOOP_WITH_BLANKS;
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("keytype", type);
        json.put("subject", subjectField());
        if (type == Type.SCHEMA) {
            json.put("version", version);
        }
        json.put("magic", type == Type.SCHEMA ? 1 : 0);
        return CompactJson.of(json);
    }

    @Override
    public int compareTo(Key other) {
        return type != other.type ? type.compareTo(other.type) : versionKey().compareTo(other.versionKey());
    }
}
