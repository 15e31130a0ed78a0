package io.ottla.storage.dirs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the partitions that lie in more than one data folder, so that one refused start names them all. */
final class DuplicateLogs {
    private final Map<String, List<String>> partitionsByFolders = new LinkedHashMap<>();

    /** Notes that {@code other} has a log of the same partition. */
    void add(FoundPartition log, LogDir other) {
        partitionsByFolders
                .computeIfAbsent(other + " and " + log.dir(), any -> new ArrayList<>())
                .add(log.partition().toString());
    }

    /** Throws if any log was added. */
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
