package io.ottla.storage.dirs;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * Chooses between the logs of a partition that lies in more than one data folder. Collects the partitions without a
 * choice, so that one refused start names them all.
 */
final class DuplicateLogs {
    private final Map<String, List<String>> partitionsByFolders = new LinkedHashMap<>();
    private final Map<TopicPartition, FoundPartition> admitted = new HashMap<>();
    private final BiPredicate<FoundPartition, FoundPartition> replaces;

    DuplicateLogs(BiPredicate<FoundPartition, FoundPartition> replaces) {
        this.replaces = replaces;
    }

    /** Returns true if the log is the first of its partition, or replaces the one that was admitted before. */
    boolean admit(FoundPartition log) {
        FoundPartition other = admitted.get(log.partition());
        if (other == null || replaces.test(log, other)) {
            admitted.put(log.partition(), log);
            return true;
        }
        if (!replaces.test(other, log)) {
            add(log, other.dir());
        }
        return false;
    }

    private void add(FoundPartition log, LogDir other) {
        partitionsByFolders
                .computeIfAbsent(other + " and " + log.dir(), any -> new ArrayList<>())
                .add(log.partition().toString());
    }

    /** Throws if any partition is left with two logs. */
    void refuse() throws DataFolderException {
        if (partitionsByFolders.isEmpty()) {
            return;
        }
        List<String> findings = new ArrayList<>();
        partitionsByFolders.forEach((folders, partitions) -> findings.add("Both " + folders + " hold the "
                + (partitions.size() == 1 ? "partition " : "partitions ") + String.join(", ", partitions)));
        throw new DataFolderException(String.join(". ", findings)
                + ". Of each partition, keep the log with the records that you need, and give any other to"
                + " 'ottla repair set-aside'");
    }
}
