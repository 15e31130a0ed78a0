package io.ottla.broker.coordinator.transaction.state;

import io.ottla.storage.TopicPartition;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The transactions in one partition of {@code __transaction_state}, by transactional id. While a transaction is being
 * completed, the book lists the partitions that still lack its commit or abort marker. Owned by the coordinator's state
 * machine, {@code TransactionMachine}. Only {@link #apply} changes the book.
 */
public final class TransactionBook {
    private final SortedMap<String, Transaction> transactions = new TreeMap<>();
    /** Those of {@link #transactions} that are not at rest. */
    private final Map<String, Transaction> unfinished = new TreeMap<>();

    private final Map<String, Markers> markers = new TreeMap<>();

    /** When each restarted timeout began, by transactional id. Timeouts restart only after the clock was set back. */
    private final Map<String, Long> countedFromMs = new TreeMap<>();

    /** The number of the latest request for markers. */
    private long latestRound;

    private long heapBytes;
    private short version = TransactionVersion.KEEPING_EPOCH;

    /**
     * The missing markers of a transaction being completed, and the requests to add partitions that wait for its end.
     */
    private static final class Markers {
        /** The latest request to each partition that has no marker yet. */
        private final SortedMap<TopicPartition, MarkerRequest> missing = new TreeMap<>();

        private final SortedSet<String> waiterKeys = new TreeSet<>();

        /**
         * The number of the latest request for markers when the completion of this transaction began. An answer to this
         * request, or to one before it, belongs to an earlier transaction and does not count.
         */
        private final long roundBefore;

        private Markers(Transaction transaction, long roundBefore) {
            this.roundBefore = roundBefore;
            transaction.partitions().forEach(partition -> missing.put(partition, MarkerRequest.NONE));
        }
    }

    /**
     * A request for a marker.
     *
     * @param round the number of the request, which the answers repeat
     * @param againMs when the request is repeated, unless the partition has its marker by then
     */
    private record MarkerRequest(long round, long againMs) {
        private static final MarkerRequest NONE = new MarkerRequest(0, 0);
    }

    public Optional<Transaction> find(String transactionalId) {
        return Optional.ofNullable(transactions.get(transactionalId));
    }

    public Collection<Transaction> all() {
        return Collections.unmodifiableCollection(transactions.values());
    }

    /** All from this transactional id on, in the order of their ids. */
    public Collection<Transaction> from(String transactionalId) {
        return Collections.unmodifiableCollection(
                transactions.tailMap(transactionalId).values());
    }

    /** The transactions that are open or being completed. They are few, however many ids there are. */
    public Collection<Transaction> unfinished() {
        return Collections.unmodifiableCollection(unfinished.values());
    }

    /** The cluster's {@link TransactionVersion}. */
    public short version() {
        return version;
    }

    public long heapBytes() {
        return heapBytes;
    }

    /** The heap that a transactional id takes now; 0 if it is unknown. */
    public long bytesOf(String transactionalId) {
        Transaction known = transactions.get(transactionalId);
        return known == null ? 0 : known.heapBytes();
    }

    public long nextRound() {
        return latestRound + 1;
    }

    /**
     * The time from which a transaction's timeout counts. Normally this is the start of the transaction. If the clock
     * was set back, the start can be in the future. Then the latest {@link TransactionEvent.TimeoutRestarted} counts.
     * Empty if the timeout must be restarted now.
     */
    public OptionalLong startedMs(Transaction transaction, long nowMs) {
        if (transaction.startedMs() <= nowMs) {
            return OptionalLong.of(transaction.startedMs());
        }
        Long fromMs = countedFromMs.get(transaction.transactionalId());
        return fromMs == null || fromMs > nowMs ? OptionalLong.empty() : OptionalLong.of(fromMs);
    }

    /** The partitions without a marker; empty when the transaction is not being completed. */
    public SortedSet<TopicPartition> withoutMarker(String transactionalId) {
        Markers known = markers.get(transactionalId);
        return known == null ? Collections.emptySortedSet() : new TreeSet<>(known.missing.keySet());
    }

    /** The number of partitions without a marker. Takes constant time, because it is called for each marker. */
    public int missingCount(String transactionalId) {
        Markers known = markers.get(transactionalId);
        return known == null ? 0 : known.missing.size();
    }

    /** The keys of the requests to add partitions that wait until the transaction is complete. */
    public SortedSet<String> waiterKeys(String transactionalId) {
        Markers known = markers.get(transactionalId);
        return known == null ? Collections.emptySortedSet() : new TreeSet<>(known.waiterKeys);
    }

    /** Tells if the partition still lacks the marker that request {@code round} asked for. */
    public boolean isMissing(String transactionalId, TopicPartition partition, long round) {
        Markers known = markers.get(transactionalId);
        return known != null && round > known.roundBefore && known.missing.containsKey(partition);
    }

    /**
     * Tells if {@code round} is the latest request for this partition's marker. Called only while the marker
     * {@linkplain #isMissing is missing}.
     */
    public boolean isLatestRequest(String transactionalId, TopicPartition partition, long round) {
        return markers.get(transactionalId).missing.get(partition).round() == round;
    }

    /**
     * The partitions without a marker whose next request is due.
     *
     * @param delayMaxMs the longest delay between requests. A longer wait means that the clock was set back. The next
     *     request is then due at once
     */
    public SortedSet<TopicPartition> markersDue(String transactionalId, long nowMs, long delayMaxMs) {
        SortedSet<TopicPartition> due = new TreeSet<>();
        markers.get(transactionalId).missing.forEach((partition, latest) -> {
            if (latest.againMs() <= nowMs || latest.againMs() > nowMs + delayMaxMs) {
                due.add(partition);
            }
        });
        return due;
    }

    /** The earliest time after {@code nowMs} at which a request for a missing marker is due. */
    public OptionalLong nextMarkersDueMs(String transactionalId, long nowMs) {
        return markers.get(transactionalId).missing.values().stream()
                .mapToLong(MarkerRequest::againMs)
                .filter(againMs -> againMs > nowMs)
                .min();
    }

    public void apply(TransactionEvent event) {
        switch (event) {
            case TransactionEvent.Changed changed -> change(changed.now());
            case TransactionEvent.Expired expired -> {
                heapBytes -= bytesOf(expired.transactionalId());
                transactions.remove(expired.transactionalId());
                unfinished.remove(expired.transactionalId());
                markers.remove(expired.transactionalId());
            }
            case TransactionEvent.MarkersRequested requested -> {
                latestRound = requested.round();
                MarkerRequest latest = new MarkerRequest(requested.round(), requested.againMs());
                var missing = markers.get(requested.transactionalId()).missing;
                requested.partitions().forEach(partition -> missing.put(partition, latest));
            }
            case TransactionEvent.MarkerPostponed postponed ->
                markers.get(postponed.transactionalId())
                        .missing
                        .computeIfPresent(
                                postponed.partition(),
                                (partition, latest) -> new MarkerRequest(latest.round(), postponed.againMs()));
            case TransactionEvent.MarkerWritten written ->
                markers.get(written.transactionalId()).missing.remove(written.partition());
            case TransactionEvent.WaitBegun begun ->
                markers.get(begun.transactionalId()).waiterKeys.add(begun.waiterKey());
            case TransactionEvent.WaitEnded over ->
                markers.get(over.transactionalId()).waiterKeys.remove(over.waiterKey());
            case TransactionEvent.TimeoutRestarted restarted ->
                countedFromMs.put(restarted.transactionalId(), restarted.fromMs());
            case TransactionEvent.VersionFinalised finalised -> version = finalised.version();
        }
    }

    private void change(Transaction now) {
        heapBytes += now.heapBytes() - bytesOf(now.transactionalId());
        transactions.put(now.transactionalId(), now);
        if (now.state().isAtRest()) {
            unfinished.remove(now.transactionalId());
        } else {
            unfinished.put(now.transactionalId(), now);
        }
        if (now.state() != TransactionState.ONGOING) {
            countedFromMs.remove(now.transactionalId());
        }
        if (now.state().isPreparing()) {
            markers.put(now.transactionalId(), new Markers(now, latestRound));
        } else {
            markers.remove(now.transactionalId());
        }
    }
}
