package io.ottla.broker.tier.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.tier.follow.LeaderQuestions.Place;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.remote.Lineage;
import io.ottla.storage.remote.RemoteListing;
import io.ottla.storage.remote.RemoteSegment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds the remote segment after which a follower goes on copying. Made for one search, on the partition's shard. The
 * result holds only if the follower's log and leader epoch have stayed the same.
 *
 * <ol>
 *   <li>The leader tells where its log starts, and from where on it sends records.
 *   <li>The bucket lists the segments that reach that far.
 *   <li>The leader confirms the epoch of a segment's last record. Other segments are from before an unclean election.
 *   <li>The segment gives the epochs and the producers.
 *   <li>The leader tells its start again. The segment may be newer than the first answer, and lack the epochs from there.
 * </ol>
 */
final class PastSearch {
    private static final String SILENT_LEADER = "the leader did not tell which records it has";
    private static final String NOTHING_TO_SKIP = "the leader has no records to skip";

    private final ShardBucket bucket;
    private final LeaderQuestions leader;
    private final Partition partition;
    private final Consumer<LogPast> found;
    private final Consumer<String> failed;
    private long logStartOffset;
    private long leaderLocalStartOffset;

    /** Null until the bucket is listed. */
    private RemoteListing listing;

    PastSearch(
            ShardBucket bucket,
            LeaderQuestions leader,
            Partition partition,
            Consumer<LogPast> found,
            Consumer<String> failed) {
        this.bucket = bucket;
        this.leader = leader;
        this.partition = partition;
        this.found = found;
        this.failed = failed;
    }

    void begin(boolean skipsAllUploads) {
        require(
                Place.LOG_START,
                start -> require(Place.LOCAL_START, localStart -> {
                    logStartOffset = Math.max(start, partition.log().logStartOffset());
                    leaderLocalStartOffset = localStart;
                    if (skipsAllUploads) {
                        ask(Place.FIRST_PENDING_UPLOAD, pending -> listUpTo(Math.max(localStart, pending.orElse(0L))));
                    } else {
                        listUpTo(localStart);
                    }
                }));
    }

    private void require(Place place, Consumer<Long> then) {
        ask(place, offset -> offset.ifPresentOrElse(then, () -> failed.accept(SILENT_LEADER)));
    }

    private void ask(Place place, Consumer<Optional<Long>> then) {
        leader.offsets(
                bucket.table().shard(),
                List.of(partition),
                place,
                offsets -> then.accept(Optional.ofNullable(offsets.get(partition.name()))));
    }

    private void listUpTo(long offset) {
        if (offset <= Math.max(logStartOffset, partition.log().logEndOffset())) {
            failed.accept(NOTHING_TO_SKIP);
            return;
        }
        bucket.list(
                partition,
                listed -> {
                    listing = listed;
                    choose(listing.catalog().segments().stream()
                            .filter(segment -> segment.nextOffset() >= offset)
                            .sorted(Comparator.comparingLong(RemoteSegment::nextOffset))
                            .toList());
                },
                failed);
    }

    /** Takes the first segment whose last record the leader has. */
    private void choose(List<RemoteSegment> candidates) {
        if (candidates.isEmpty()) {
            failed.accept(
                    "the bucket has no segment that reaches the leader's records at offset " + leaderLocalStartOffset
                            + ". Check that all brokers share one store and one rsm.config.key.prefix");
            return;
        }
        RemoteSegment first = candidates.getFirst();
        int epoch = first.lastEpoch();
        leader.endOf(bucket.table().shard(), partition, epoch, end -> {
            if (end.isEmpty()) {
                failed.accept(SILENT_LEADER);
            } else if (first.epochs().isEmpty()
                    || (end.get().epoch() == epoch && end.get().endOffset() >= first.nextOffset())) {
                bucket.readPast(first, partition.leadership().epoch(), this::renewStart, failed);
            } else {
                choose(candidates.stream()
                        .filter(other -> other.lastEpoch() != epoch)
                        .toList());
            }
        });
    }

    private void renewStart(LogPast past) {
        require(Place.LOG_START, start -> {
            logStartOffset = Math.max(logStartOffset, start);
            if (logStartOffset < past.endOffset()) {
                finish(past);
            } else {
                failed.accept(NOTHING_TO_SKIP);
            }
        });
    }

    /** The follower gives up its own records and skips some on the leader's disk, so the bucket must have both. */
    private void finish(LogPast past) {
        PartitionLog log = partition.log();
        Lineage lineage = new Lineage(past.epochs(), logStartOffset, past.endOffset());
        long ownCovered = listing.reliableWith(leaderLocalStartOffset)
                .coveredUntil(Math.max(logStartOffset, log.tier().localStartOffset()), Lineage.of(log));
        long skippedCovered = listing.usable().coveredUntil(Math.max(logStartOffset, leaderLocalStartOffset), lineage);
        if (ownCovered < log.logEndOffset()) {
            failed.accept("this replica has the records from offset " + ownCovered
                    + " on, which the bucket and the leader lack. It keeps them, and waits until their objects are back."
                    + " Look for those in the stores and below the mount points of the other brokers");
        } else if (skippedCovered < past.endOffset()) {
            failed.accept("the bucket lacks the records from offset " + skippedCovered + " on");
        } else {
            found.accept(past.startingAt(logStartOffset));
        }
    }
}
