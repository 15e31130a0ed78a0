package io.ottla.storage.producer;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * The producers whose batches wait until the transaction coordinator has confirmed the transaction. Each producer has a
 * ticket. Its confirmed batches are appended with this ticket. The ticket becomes invalid when the transaction ends. So
 * a late answer admits no batch to the next transaction. Used by one {@link ProducerStateTable}.
 */
final class VerificationTable {
    /** Created when needed, since most partitions never see a transaction. */
    private Map<Long, Pending> pending = Collections.emptyMap();

    private long lastTicket = Verification.NO_TICKET;

    /**
     * A waiting producer.
     *
     * @param lowestSequence the sequence of its first waiting batch. Later batches must not be appended before this
     *     batch. Otherwise, this batch would be out of order for good
     */
    record Pending(long ticket, long sinceMs, short epoch, int lowestSequence, boolean supportsEpochBump) {
        /** A copy that also counts another waiting batch. A batch of an older epoch changes nothing. */
        Pending meet(short newEpoch, int sequence) {
            if (newEpoch > epoch || (newEpoch == epoch && sequence < lowestSequence)) {
                return new Pending(ticket, sinceMs, newEpoch, sequence, supportsEpochBump);
            }
            return this;
        }
    }

    /** Returns the ticket of a producer. A producer that is not waiting yet gets a new ticket. */
    long begin(VerificationRequest request, long nowMs) {
        Pending known = pending.get(request.producerId());
        if (known == null) {
            lastTicket++;
            known = new Pending(
                    lastTicket, nowMs, request.producerEpoch(), request.sequence(), request.supportsEpochBump());
        }
        pending = pending.isEmpty() ? new HashMap<>() : pending;
        pending.put(request.producerId(), known.meet(request.producerEpoch(), request.sequence()));
        return known.ticket();
    }

    /** The waiting producer, or null. */
    Pending find(long producerId) {
        return pending.get(producerId);
    }

    int size() {
        return pending.size();
    }

    boolean holds(long producerId, long ticket) {
        Pending known = pending.get(producerId);
        return ticket != Verification.NO_TICKET && known != null && known.ticket() == ticket;
    }

    /** Ends the wait: from now on the open transaction itself admits batches. */
    void recordsAppended(long producerId) {
        pending.remove(producerId);
    }

    /**
     * Ends the producer's wait, because a marker has ended its transaction. The wait goes on if the waiting batch is of
     * a later transaction. With KIP-890, each transaction has a new epoch, and the marker has the epoch of the next
     * transaction. A lost marker that is written again may be several epochs older. Older clients keep one epoch for all
     * transactions, so their wait always ends.
     */
    void markerAppended(long producerId, short markerEpoch) {
        Pending known = pending.get(producerId);
        if (known != null && !(known.supportsEpochBump() && known.epoch() >= markerEpoch)) {
            pending.remove(producerId);
        }
    }

    void removeOlderThan(long ageMs, long nowMs) {
        pending.values().removeIf(entry -> nowMs - entry.sinceMs() >= ageMs);
    }
}
