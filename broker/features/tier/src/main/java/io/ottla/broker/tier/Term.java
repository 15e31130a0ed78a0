package io.ottla.broker.tier;

import io.ottla.broker.shard.Waiting;
import io.ottla.storage.object.StoredObject;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.Erasure;
import io.ottla.storage.remote.Lineage;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteListing;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.remote.RemoteSpan;
import io.ottla.storage.remote.Summary;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** The side of a {@link PartitionTier} that its jobs may use, on any thread. */
record Term(Tiering tiering, RemotePartition name, int leaderEpoch, CompletableFuture<Void> end) {
    Bucket bucket() {
        return tiering.bucket();
    }

    /** Ends a job whose term is over. */
    void check() throws IOException {
        if (end.isDone()) {
            throw new InterruptedIOException(name + " has another leader or other settings now");
        }
    }

    /**
     * Ends a job if the store is no longer this leader's. Since the listing, its folder may have been unmounted, or
     * another cluster may have taken it over.
     */
    void checkStore(RemoteListing listing) throws IOException {
        if (listing.summaryOf(leaderEpoch).isPresent()) {
            if (bucket().newestSummary(name)
                    .filter(newest -> newest.leaderEpoch() == leaderEpoch)
                    .isEmpty()) {
                throw new IOException("the store has lost or replaced this leader's summary");
            }
        } else {
            tiering.checkOwner();
        }
    }

    /** Waits until the quota for uploads allows these bytes. */
    void awaitQuota(long bytes, Waiting waiting) throws IOException {
        long pauseMs;
        do {
            check();
            pauseMs = tiering.quota.charge(bytes);
            pause(pauseMs, waiting);
        } while (pauseMs > 0);
    }

    private void pause(long ms, Waiting waiting) throws IOException {
        try {
            if (ms > 0) {
                waiting.await(end, ms);
            }
        } catch (TimeoutException expected) {
            // The pause is over, and the term goes on.
        } catch (InterruptedException | ExecutionException stopped) {
            throw new IOException("the broker stops", stopped);
        }
    }

    void announce(RemoteListing listing, Lineage log, Waiting waiting) throws IOException {
        List<RemoteSpan> spans = listing.usable().spansFrom(log.startOffset(), log);
        if (!spans.isEmpty()) {
            tiering.listener().stored(spans.stream().map(RemoteSpan::segment).toList(), waiting);
        }
    }

    /** Lists the partition, and ends the job if a later leader or term has begun. */
    RemoteListing listAsLatest(RemoteCatalog known) throws IOException {
        RemoteListing listing = bucket().list(name, known);
        if (listing.highestEpoch() > leaderEpoch) {
            throw new IOException("the bucket knows the later leader epoch " + listing.highestEpoch());
        }
        check();
        return listing;
    }

    void deleteSegments(List<RemoteSegment> segments, Waiting waiting) throws IOException {
        if (!segments.isEmpty()) {
            tiering.listener().deleting(segments, waiting);
        }
        for (RemoteSegment segment : segments) {
            check();
            bucket().delete(segment);
            tiering.counts.deletedSegments.increment();
        }
    }

    /** Deletes the abandoned objects of a listing. Lists again first, since one may have got its manifest. */
    void deleteOrphans(RemoteListing listing, long nowMs) throws IOException {
        List<StoredObject> orphans = new ArrayList<>(listing.abandoned(nowMs));
        orphans.retainAll(Set.copyOf(listAsLatest(listing.catalog()).orphans()));
        for (StoredObject orphan : orphans) {
            check();
            bucket().store().delete(orphan.key());
        }
    }

    void deleteSummaries(List<Summary> summaries) throws IOException {
        for (Summary summary : summaries) {
            check();
            bucket().store().delete(bucket().keys().summary(name, summary));
        }
    }

    void deleteErasures(List<Erasure> erasures) throws IOException {
        for (Erasure erasure : erasures) {
            check();
            bucket().store().delete(bucket().keys().erasure(name, erasure));
        }
    }
}
