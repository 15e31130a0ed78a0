package io.ottla.broker.status.activity;

import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;

/**
 * The report of one broker.
 *
 * @param hasRates false if the broker has no recent reading to compare with, as after its start
 * @param clusterPartitions the number of all partitions of the cluster, as this broker knows it
 * @param topics by id. A topic is missing if the broker neither leads a partition of it nor has taken its records
 * @param otherTopics the sum of the topics for which the report has no room
 * @param hasAllGroups false if the report has no room for some groups
 */
public record Activity(
        boolean hasRates,
        int clusterPartitions,
        Map<Uuid, Usage> topics,
        Usage otherTopics,
        List<Group> groups,
        boolean hasAllGroups) {

    /** The time between two reports to a console. Tests shorten it by this system property, on all nodes. */
    public static final long INTERVAL_MS = Math.max(10, Long.getLong("ottla.history.interval.ms", 30_000));

    /** The most lags that a report has, and that a console keeps. A group has one lag for each topic that it reads. */
    public static final int LAGS_MAX = 4_000;

    /** A group with a longer name is in no report. */
    public static final int GROUP_NAME_CHARS_MAX = 255;

    public static final long UNKNOWN_LAG = -1;

    /**
     * The use of one or more topics.
     *
     * @param sizeBytes the local size of the {@code ledPartitions}
     * @param recordsPerS what producers have written since the reading before. Both rates are NaN if that is unknown
     */
    public record Usage(int ledPartitions, long sizeBytes, double recordsPerS, double bytesPerS) {
        public static final Usage NONE = new Usage(0, 0, 0, 0);

        public Usage plus(Usage other) {
            return new Usage(
                    ledPartitions + other.ledPartitions,
                    sizeBytes + other.sizeBytes,
                    recordsPerS + other.recordsPerS,
                    bytesPerS + other.bytesPerS);
        }

        /** The part of a sum over all topics. One topic that was just created again must not make that sum unknown. */
        public Usage withKnownRates() {
            return Double.isNaN(recordsPerS) ? new Usage(ledPartitions, sizeBytes, 0, 0) : this;
        }
    }

    /** @param lags the records that the group has not committed, by the topic's name, or {@link #UNKNOWN_LAG} */
    public record Group(String name, boolean hasMembers, Map<String, Long> lags) {}
}
