package io.ottla.broker.bin.field;

import io.ottla.controller.configdef.TopicMirror;
import java.util.stream.Stream;

/** The two things that a bin holds. */
public enum Kind {
    /** The logs of a deleted topic. */
    TOPIC("topic", TopicMirror.BIN),
    /** The oldest records of a topic that still exists. */
    OLD_RECORDS("old-records", TopicMirror.BIN_OLD_RECORDS);

    private final String id;
    private final String source;

    Kind(String id, String source) {
        this.id = id;
        this.source = source;
    }

    /** The name in JSON. */
    public String id() {
        return id;
    }

    /** The name of the source in the keys of a topic that comes back. */
    public String source() {
        return source;
    }

    public static Kind withId(String id) {
        return Stream.of(values())
                .filter(kind -> kind.id.equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("a bin holds no such kind: " + id));
    }
}
