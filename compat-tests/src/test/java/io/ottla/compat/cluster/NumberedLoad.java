package io.ottla.compat.cluster;

import io.ottla.compat.process.ProcessCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Checks a cluster while nodes fail ({@link KilledBrokersTest}) or links fail ({@link CutLinksTest}). A producer writes
 * numbered records, and {@link ReadingGroups} read them.
 */
final class NumberedLoad {
    static final String TOPIC = "numbers";
    static final int PARTITIONS = 3;

    /** Causes a fault, and returns when the cluster has overcome it. */
    @FunctionalInterface
    interface Fault {
        /** @param number 0 for the first fault, 1 for the second, and so on */
        void happen(NumberedRecords records, int number) throws Exception;
    }

    private NumberedLoad() {}

    /**
     * Causes a fault several times under load. Fails if an acknowledged record is lost, doubled or out of order, if
     * committed offsets go back, or if a group cannot read to the end.
     */
    static void checkDuring(int faults, ProcessCluster cluster, Admin admin, Fault fault) throws Exception {
        NewTopic topic = new NewTopic(TOPIC, Optional.of(PARTITIONS), Optional.of((short) 3))
                .configs(Map.of("min.insync.replicas", "2"));
        Topics.create(admin, topic);
        NumberedLog log = new NumberedLog(cluster, TOPIC, PARTITIONS);
        Map<Integer, List<Long>> acknowledged;
        try (ReadingGroups groups = new ReadingGroups(cluster, TOPIC, admin)) {
            try (NumberedRecords records = new NumberedRecords(cluster, TOPIC, PARTITIONS)) {
                for (int number = 0; number < faults; number++) {
                    fault.happen(records, number);
                    groups.checkCommits();
                }
                acknowledged = records.end();
            }
            groups.awaitNoLag(log.ends());
        }
        log.check(acknowledged);
    }
}
