package io.ottla.broker.tier;

import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.remote.Erasure;
import io.ottla.storage.remote.Lineage;
import io.ottla.storage.remote.RemoteListing;
import io.ottla.storage.remote.RemoteRetention;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.remote.RemoteSpan;
import io.ottla.storage.remote.Summary;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Removes a leader's old records from the bucket. First the log's start moves, then a summary notes it, and only then the
 * segments below it go. So each later leader learns why they are missing. Owned by the shard.
 */
final class Expiry {
    /** Uploads wait for a job that deletes. */
    private static final int SEGMENTS_PER_JOB = 100;

    /** A summary is renewed when it lacks this many manifests. */
    private static final int UNSUMMARIZED_MAX = 16;

    private final PartitionTier tier;
    private final Term term;
    private final MissingRecords missing;
    private long retentionDueMs = Long.MIN_VALUE;
    private boolean isSummaryAllowed;
    private boolean mayHaveWaste;
    private int summarizedSegments;
    private Optional<String> loggedFault = Optional.empty();

    Expiry(PartitionTier tier, MissingRecords missing) {
        this.tier = tier;
        this.missing = missing;
        term = tier.term;
    }

    /** Takes over the start that earlier leaders have noted, and applies the retention once in each interval. */
    void moveLogStart(RemoteListing listing) {
        PartitionLog log = tier.partition.log();
        if (listing.highestEpoch() > term.leaderEpoch()) {
            // A later leader, as after a restore elsewhere, may have other records at this log's offsets.
            return;
        }
        startAt(listing.logStartOffset(Lineage.of(log)));
        if (tier.turn.steadyMs() < retentionDueMs) {
            if (missing.hasGap()) {
                findGap(listing);
            }
            return;
        }
        retentionDueMs = tier.turn.steadyMs() + term.tiering().settings().intervalMs();
        isSummaryAllowed = true;
        mayHaveWaste = true;
        LogConfig config = tier.partition.settings().log();
        if (config.cleanup().deletes()) {
            List<RemoteSpan> spans = listing.catalog().spansFrom(log.logStartOffset(), Lineage.of(log));
            long keptFrom = RemoteRetention.startOffset(
                    config.retention(), spans, log.tier().localStartOffset(), log.sizeBytes(), tier.turn.expiryMs());
            if (!listing.faults().isEmpty()) {
                // A segment whose manifest is unreadable for now may be younger than the next one.
                keptFrom = Math.min(keptFrom, listing.catalog().coveredUntil(log.logStartOffset(), Lineage.of(log)));
            }
            startAt(Math.min(keptFrom, log.heldOffset()));
        }
        findGap(listing);
        logFault(listing);
    }

    /** Names an unusable manifest whose records no reader misses yet. The line about a gap names it otherwise. */
    private void logFault(RemoteListing listing) {
        Optional<String> fault = listing.faults().stream().findFirst();
        if (!missing.hasGap()
                && fault.isPresent()
                && !fault.equals(loggedFault)
                && term.tiering().warn("Tiered storage leaves out a segment of " + term.name() + ": " + fault.get())) {
            loggedFault = fault;
        }
    }

    private void startAt(long offset) {
        PartitionLog log = tier.partition.log();
        long committed = Math.min(offset, log.highWatermark());
        if (committed > log.logStartOffset()) {
            log.advanceLogStartOffset(committed);
            tier.burst.touch(tier.partition, tier.turn);
            // After a kill, the log would start at the first segment that is still on the disk.
            tier.retention.apply(tier.partition, tier.turn);
        }
    }

    private void findGap(RemoteListing listing) {
        PartitionLog log = tier.partition.log();
        startAt(listing.startAfterErasures(Lineage.of(log), log.tier().localStartOffset()));
        missing.findGap(listing);
    }

    /** Begins a job, and tells if one was due. The listing has a summary of this leader. */
    boolean begin(RemoteListing listing) {
        Summary noted = listing.summaryOf(term.leaderEpoch()).orElseThrow();
        boolean isOutdated = noted.logStartOffset() < tier.partition.log().logStartOffset()
                || listing.catalog().segments().size() >= summarizedSegments + UNSUMMARIZED_MAX;
        if (isOutdated && isSummaryAllowed) {
            summarize(listing);
            return true;
        }
        mayHaveWaste = mayHaveWaste && deleteWaste(listing, noted);
        return mayHaveWaste;
    }

    /** Writes a summary, and lists the bucket after it. */
    void summarize(RemoteListing listing) {
        Summary summary = new Summary(term.leaderEpoch(), tier.partition.log().logStartOffset());
        StoreJob<RemoteListing> job = waiting -> {
            term.bucket().summarize(term.name(), summary, listing.catalog());
            RemoteListing after = term.bucket().list(term.name(), listing.catalog());
            if (!after.summaries().contains(summary)) {
                throw new IOException("the store does not list the summary that it has just taken");
            }
            return after;
        };
        tier.run(Lane.LIST, "summarize", job, after -> {
            summarizedSegments = listing.catalog().segments().size();
            isSummaryAllowed = false;
            mayHaveWaste = true;
        });
    }

    private boolean deleteWaste(RemoteListing listing, Summary noted) {
        long startOffset = Math.min(noted.logStartOffset(), tier.partition.log().logStartOffset());
        List<RemoteSegment> segments = listing.catalog().segments().stream()
                .filter(segment -> segment.nextOffset() <= startOffset)
                .limit(SEGMENTS_PER_JOB)
                .toList();
        List<Summary> summaries =
                listing.summaries().stream().filter(noted::supersedes).toList();
        List<Erasure> erasures = listing.outdatedErasures(startOffset, Lineage.of(tier.partition.log()));
        long expiryMs = tier.turn.expiryMs();
        // An object that has lost its manifest may be the only copy of the records in a gap.
        boolean hasOrphans = !listing.abandoned(expiryMs).isEmpty()
                && Gap.firstIn(tier.partition.log(), listing).isEmpty();
        if (segments.isEmpty() && summaries.isEmpty() && erasures.isEmpty() && !hasOrphans) {
            return false;
        }
        StoreJob<RemoteListing> job = waiting -> {
            term.deleteSegments(segments, waiting);
            term.deleteSummaries(summaries);
            term.deleteErasures(erasures);
            if (hasOrphans) {
                term.deleteOrphans(listing, expiryMs);
            }
            return term.bucket().list(term.name(), listing.catalog());
        };
        tier.run(Lane.EXPIRE, "delete", job, after -> {
            summarizedSegments -= segments.size();
            mayHaveWaste = segments.size() == SEGMENTS_PER_JOB;
        });
        return true;
    }
}
