package io.ottla.storage.budget;

import java.util.Locale;

/** The kinds of state that count against a {@link StateBudget}. */
public enum StateKind {
    /** Groups of all types, with their members, topologies and offsets, and the states of share partitions. */
    GROUPS("groups", "Delete groups that are not in use"),
    /** Transactional ids, with the partitions of their open transactions. */
    TRANSACTIONS("transactional ids", "Lower transactional.id.expiration.ms"),
    /** The idempotent and transactional producers of each partition. */
    PRODUCERS("producer ids", "Lower producer.id.expiration.ms"),
    /** Fetch sessions, share sessions, and the quotas of single clients. */
    SESSIONS("sessions", "Close consumers that are not in use"),
    /** The series of metrics that clients cause. */
    METRICS("series of metrics", "Subscribe to fewer metrics of clients"),
    /** The closed segments of local logs. */
    SEGMENTS("segments", "Raise segment.ms, segment.bytes or segment.index.bytes of topics with many segments"),
    /** The manifests of remote segments. */
    MANIFESTS("manifests of remote segments", "Raise segment.bytes of tiered topics"),
    /** Topics with their partitions, configurations, ACLs, quotas, users and delegation tokens. */
    METADATA("topics and other metadata", "Delete topics, ACLs or quotas that are not in use");

    private final String words;
    private final String advice;

    StateKind(String words, String advice) {
        this.words = words;
        this.advice = advice;
    }

    /** The kind as a label of metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The kind in a sentence, such as "transactional ids". */
    public String words() {
        return words;
    }

    /** How an operator gets less state of this kind. */
    public String advice() {
        return advice;
    }
}
