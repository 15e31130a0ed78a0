package io.ottla.broker.tier;

import io.ottla.broker.shard.Waiting;
import io.ottla.controller.decide.Ids;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.Erasure;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemoteListing;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.Optional;

/**
 * The duty of a leader whose topic has turned tiering off: it deletes the partition's objects, and leaves an {@link Erasure}.
 *
 * <p>Tiering may be on again without this broker knowing, and a deletion may arrive late. A later leader must then not
 * give up local segments for these objects. So each side first writes, and then looks: this one notes the segments as
 * dropped and looks for a later summary, and an {@link Uploader} writes its summary and looks for notes. At least one sees
 * the other.
 */
final class Dropper implements Duty {
    private final PartitionTier tier;
    private final Term term;

    Dropper(PartitionTier tier) {
        this.tier = tier;
        term = tier.term;
    }

    @Override
    public void work(RemoteListing listing) {
        long expiryMs = tier.turn.expiryMs();
        if (listing.isEmpty() && listing.abandoned(expiryMs).isEmpty()) {
            tier.attempts.succeeded();
        } else {
            Uuid noteId = Ids.random(term.tiering().random());
            tier.run(Lane.EXPIRE, "delete", waiting -> drop(listing, noteId, expiryMs, waiting), after -> {});
        }
    }

    private RemoteListing drop(RemoteListing listing, Uuid noteId, long expiryMs, Waiting waiting) throws IOException {
        Bucket bucket = term.bucket();
        RemoteCatalog unnoted = listing.usable();
        Optional<String> note = unnoted.segments().isEmpty()
                ? Optional.empty()
                : Optional.of(bucket.noteDropped(term.name(), noteId, unnoted));
        term.listAsLatest(listing.catalog());
        if (listing.endOffset() > 0) {
            bucket.noteErased(term.name(), new Erasure(term.leaderEpoch(), listing.endOffset()));
        }
        term.deleteSegments(listing.catalog().segments(), waiting);
        term.deleteSummaries(listing.summaries());
        if (note.isPresent()) {
            bucket.store().delete(note.get());
        }
        term.deleteOrphans(listing, expiryMs);
        return bucket.list(term.name(), RemoteCatalog.EMPTY);
    }
}
