package io.ottla.broker.data.cleaner;

import io.ottla.storage.job.DiskJob;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.HashMap;
import java.util.Map;

/** The jobs of one shard's logs that wait for their compaction. Each search renews them. Owned by the shard. */
final class CompactionJobs {
    private Map<PartitionLog, DiskJob> waiting = new HashMap<>();
    private Map<PartitionLog, DiskJob> found = new HashMap<>();

    /** Returns the job of a log that the present search finds waiting. */
    DiskJob note(PartitionLog log, String reason) {
        DiskJob known = waiting.remove(log);
        DiskJob job = known == null ? log.openJob(JobKind.COMPACTION) : known;
        job.waitFor(reason);
        found.put(log, job);
        return job;
    }

    /** Closes the jobs that the search has not noted. */
    void endSearch() {
        waiting.values().forEach(DiskJob::close);
        waiting = found;
        found = new HashMap<>();
    }

    /** Leaves the job of a log to the caller, who closes it. */
    void handOver(PartitionLog log) {
        waiting.remove(log);
    }
}
