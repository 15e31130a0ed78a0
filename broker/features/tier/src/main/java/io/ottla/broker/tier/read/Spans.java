package io.ottla.broker.tier.read;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.RecordSources;
import io.ottla.storage.Moment;
import io.ottla.storage.remote.Lineage;
import io.ottla.storage.remote.RemoteSpan;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the segment with an offset. The bucket lacks the offset only if a new listing does too. Owned by a shard. */
final class Spans implements ReadLoop.Expiring {
    private final ReadLoop loop;
    private final Map<Partition, Attempt> attempts = new HashMap<>();

    /** A listing, and the state of the partition before it. */
    private record Attempt(int leaderEpoch, long localStartOffset, long endedMs) {
        boolean covers(Partition partition, long offset) {
            return leaderEpoch == partition.leadership().epoch() && offset < localStartOffset;
        }
    }

    Spans(ReadLoop loop) {
        this.loop = loop;
        loop.add(this);
    }

    /** Looks only at the last listing. */
    Optional<RemoteSpan> known(Partition partition, long offset) {
        return loop.tier()
                .listing(partition)
                .flatMap(listing -> listing.catalog().spanAt(offset, Lineage.of(partition.log())));
    }

    Arrival<RemoteSpan> at(Partition partition, long offset) {
        Optional<RemoteSpan> span = known(partition, offset);
        if (span.isPresent()) {
            return Arrival.of(span.get());
        }
        Attempt last = attempts.get(partition);
        if (last != null && last.endedMs() == Moment.NEVER) {
            return Arrival.pending();
        }
        if (last != null && last.covers(partition, offset)) {
            return Arrival.failed();
        }
        list(partition, offset);
        return Arrival.pending();
    }

    private void list(Partition partition, long offset) {
        int leaderEpoch = partition.leadership().epoch();
        long localStartOffset = partition.log().tier().localStartOffset();
        attempts.put(partition, new Attempt(leaderEpoch, localStartOffset, Moment.NEVER));
        loop.tier().list(partition, listing -> {
            attempts.put(partition, new Attempt(leaderEpoch, localStartOffset, loop.turn.steadyMs()));
            if (listing.isPresent()
                    && RecordSources.isBelowLocalStart(partition, offset)
                    && known(partition, offset).isEmpty()) {
                loop.report(
                        partition,
                        "the bucket lacks offset " + offset
                                + ". Check rsm.config.key.prefix, and that all brokers use the same store");
            }
            loop.wake();
        });
    }

    @Override
    public boolean expire() {
        attempts.values().removeIf(attempt -> attempt.endedMs() <= loop.turn.steadyMs() - ReadLoop.FAILURE_MS);
        return !attempts.isEmpty();
    }
}
