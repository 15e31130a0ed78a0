package io.ottla.broker.tier;

import io.ottla.controller.decide.Ids;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.tier.ClosedSegment;
import io.ottla.storage.log.tier.LogTier;
import io.ottla.storage.log.tier.SegmentUpload;
import io.ottla.storage.remote.Lineage;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteListing;
import io.ottla.storage.remote.Summary;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The duty of a tiered partition's leader.
 *
 * <ol>
 *   <li>It writes a summary, and lists the bucket after that. {@link Dropper} says why.
 *   <li>It tells the {@link TierListener} of the segments. From now on, the log knows how far it is uploaded.
 *   <li>It uploads closed segments, and takes turns with {@link Expiry}.
 * </ol>
 */
final class Uploader implements Duty {
    private final PartitionTier tier;
    private final Term term;
    private final MissingRecords missing;
    private final Expiry expiry;
    private final UploadQueue queue = new UploadQueue();

    /** The listing from which {@link #reliable} and {@link #announced} were computed. */
    private RemoteListing observed;

    private RemoteCatalog reliable = RemoteCatalog.EMPTY;
    private final Set<Uuid> announced = new HashSet<>();
    private Uuid announcedTo = Uuid.ZERO;
    private long coveredOffset;
    private boolean isExpirysTurn;

    Uploader(PartitionTier tier) {
        this.tier = tier;
        term = tier.term;
        missing = new MissingRecords(tier);
        expiry = new Expiry(tier, missing);
        log().tier().setTieredOffset(LogTier.UNKNOWN);
    }

    private PartitionLog log() {
        return tier.partition.log();
    }

    @Override
    public void observe() {
        tier.listing().ifPresent(listing -> {
            expiry.moveLogStart(listing);
            moveTieredOffset(listing);
        });
        missing.step();
        queue.update(tier.partition, tier.turn);
    }

    private void moveTieredOffset(RemoteListing listing) {
        if (!listing.equals(observed)) {
            observed = listing;
            reliable = listing.usable();
            announced.retainAll(reliable.ids());
            coveredOffset = 0;
        }
        if (listing.summaryOf(term.leaderEpoch()).isPresent()
                && isAllAnnounced()
                && !term.tiering().isStoreMissing()) {
            coveredOffset =
                    reliable.tieredUntil(Math.max(coveredOffset, log().tier().localStartOffset()), Lineage.of(log()));
            log().tier().setTieredOffset(coveredOffset);
        } else {
            log().tier().setTieredOffset(LogTier.UNKNOWN);
        }
    }

    private boolean isAllAnnounced() {
        return announced.size() == reliable.segments().size();
    }

    @Override
    public void work(RemoteListing listing) {
        Uuid recordId = term.tiering().listener().recordId();
        if (!recordId.equals(announcedTo)) {
            announcedTo = recordId;
            announced.clear();
        }
        if (listing.isEmpty() && log().tier().hasRemotePart()) {
            // Uploads would spread the log over two places.
            tier.fail("find", Gap.firstIn(log(), listing).orElseThrow().describe());
        } else if (listing.summaryOf(term.leaderEpoch()).isEmpty()) {
            expiry.summarize(listing);
        } else if (!isAllAnnounced()) {
            announce(listing);
        } else {
            // Without turns, a busy topic would never expire, and a missing right to delete would stop the uploads.
            isExpirysTurn = !isExpirysTurn;
            boolean hasBegun =
                    isExpirysTurn ? expiry.begin(listing) || upload(listing) : upload(listing) || expiry.begin(listing);
            if (!hasBegun) {
                tier.attempts.succeeded();
            }
        }
    }

    private void announce(RemoteListing listing) {
        Lineage log = Lineage.of(log());
        StoreJob<RemoteListing> job = waiting -> {
            term.announce(listing, log, waiting);
            return listing;
        };
        tier.run(Lane.EXPIRE, "announce", job, same -> announced.addAll(reliable.ids()));
    }

    private boolean upload(RemoteListing listing) {
        Optional<ClosedSegment> next = queue.first();
        Optional<SegmentUpload> files = next.flatMap(segment -> log().tier().upload(segment.baseOffset()));
        if (files.isEmpty()) {
            return false;
        }
        Uuid id = Ids.random(term.tiering().random());
        var upload = new UploadJob(term, id, next.get(), files.get(), Lineage.of(log()), tier.turn.nowMs());
        Summary start = new Summary(term.leaderEpoch(), log().logStartOffset());
        StoreJob<RemoteListing> job = waiting -> {
            RemoteListing longer = noting(start, listing).with(upload.run(waiting));
            term.announce(longer, upload.log(), waiting);
            return longer;
        };
        tier.run(Lane.COPY, "upload", job, longer -> announced.add(id));
        return true;
    }

    /** A segment's epochs begin at the log's start. A restore with an earlier start could not read the records between. */
    private RemoteListing noting(Summary start, RemoteListing listing) throws IOException {
        if (listing.summaryOf(start.leaderEpoch()).orElseThrow().compareTo(start) >= 0) {
            return listing;
        }
        term.bucket().summarize(term.name(), start, listing.catalog());
        return listing.with(start);
    }

    @Override
    public Optional<TierSnapshot.Led> figures() {
        RemoteCatalog catalog = tier.listing().map(RemoteListing::catalog).orElse(RemoteCatalog.EMPTY);
        return Optional.of(new TierSnapshot.Led(
                term.name(),
                log().logStartOffset(),
                log().tier().localStartOffset(),
                log().sizeBytes(),
                catalog.sizeBytes(),
                catalog.segments().size(),
                queue.backlog(tier.turn),
                missing.hasGap(),
                missing.trouble().or(tier.attempts::trouble)));
    }
}
