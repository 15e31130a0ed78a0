package io.ottla.broker.coordinator.group.streams;

/** The conditions that the answer to a heartbeat can report. Each answer lists all that hold. */
enum StreamsStatus {
    STALE_TOPOLOGY(0),
    MISSING_SOURCE_TOPICS(1),
    INCORRECTLY_PARTITIONED_TOPICS(2),
    MISSING_INTERNAL_TOPICS(3),
    SHUTDOWN_APPLICATION(4),
    ASSIGNMENT_DELAYED(5),
    MISSING_CLIENT_TAGS(6);

    private final byte code;

    StreamsStatus(int code) {
        this.code = (byte) code;
    }

    byte code() {
        return code;
    }
}
