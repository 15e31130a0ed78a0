package io.ottla.broker.cli.restore.tier;

import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.RemoteSegment;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** Checks that the leaders continue after the segments in the bucket, and tells how far each partition reaches. */
record PartitionRestore(TargetCluster cluster, Job job) {

    void complete(StoredPartition stored) throws IOException, InterruptedException {
        RemotePartition name = stored.name();
        long startOffset = cluster.patiently(() -> cluster.leaderOf(name).logStartOffset());
        Optional<RemoteSegment> last = stored.last().filter(segment -> segment.nextOffset() > startOffset);
        if (last.isPresent()) {
            checkEnd(last.get());
            job.say(name + ": offsets " + startOffset + " to " + (last.get().nextOffset() - 1) + ", "
                    + time(stored.newestMs()));
        } else {
            job.say(name + ": no records in the bucket; it starts at offset " + startOffset);
        }
        for (long firstOffset : cluster.patiently(() -> cluster.leaderOf(name).abortFormerTransactions())) {
            job.say("  Aborted the transaction that began at offset " + firstOffset
                    + ". Its end was not uploaded, so it may have been committed.");
        }

        stored.problemsFrom(startOffset).forEach(job::problem);
    }

    private void checkEnd(RemoteSegment last) throws IOException, InterruptedException {
        long endOffset =
                cluster.patiently(() -> cluster.leaderOf(last.partition()).endOf(last.lastEpoch()));
        if (endOffset < last.nextOffset()) {
            throw new LastingException("the bucket has " + last.partition() + " up to offset " + (last.nextOffset() - 1)
                    + ", but its leader has continued at " + endOffset
                    + ". Either the brokers have another bucket or prefix than --config, or the former cluster has uploaded"
                    + " more since the first restore. Fix that, and restore into a new cluster");
        }
    }

    private static String time(long newestMs) {
        return newestMs < 0 ? "without timestamps" : "up to " + Instant.ofEpochMilli(newestMs);
    }
}
