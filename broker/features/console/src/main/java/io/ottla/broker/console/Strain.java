package io.ottla.broker.console;

import io.ottla.broker.status.Finding;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;

/** Finds hot partitions by the rates in a snapshot. */
final class Strain {
    /** Slower producers without keys stay with one partition for seconds, which would look hot. */
    private static final double HOT_RECORDS_PER_S = 1_000;

    /** A hot partition gets this many times the average of the others. */
    private static final double HOT_FACTOR = 3;

    private Strain() {}

    /** Names the hot partition of the busiest topic that has one. */
    static Optional<Condition> heat(Collection<Snapshot.Topic> topics) {
        return topics.stream()
                .filter(topic -> !topic.isInternal() && topic.partitions().size() > 1 && isHot(topic))
                .max(Comparator.comparingDouble(Snapshot.Topic::recordsPerS))
                .map(topic -> Condition.hint(
                        heatSentence(topic),
                        "topics/" + topic.name(),
                        "This names its keys and clients, and what helps:",
                        "hot",
                        "--topic=" + topic.name(),
                        Finding.CONNECTION));
    }

    private static boolean isHot(Snapshot.Topic topic) {
        double most = busiest(topic).recordsPerS();
        double others = (topic.recordsPerS() - most) / (topic.partitions().size() - 1);
        return most >= HOT_RECORDS_PER_S && most >= HOT_FACTOR * others;
    }

    private static String heatSentence(Snapshot.Topic topic) {
        Snapshot.Partition hot = busiest(topic);
        return "Partition " + hot.index() + " of " + topic.name() + " is hot: it gets "
                + Math.round(100 * hot.recordsPerS() / topic.recordsPerS()) + " % of the records";
    }

    private static Snapshot.Partition busiest(Snapshot.Topic topic) {
        return Collections.max(topic.partitions(), Comparator.comparingDouble(Snapshot.Partition::recordsPerS));
    }
}
