package io.ottla.storage.dirs;

import java.util.List;

/** For tests: finds all logs in data folders. Throws if a folder cannot be read. */
public final class FoundLogs {
    private FoundLogs() {}

    public static List<FoundPartition> in(LogDirs dirs) throws DataFolderException {
        return dirs.findPartitions(new LogDirs.Search(
                "__cluster_metadata",
                any -> true,
                (log, other) -> false,
                failure -> {
                    throw failure;
                },
                Runnable::run));
    }
}
