package io.ottla.broker.tier.read;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.tier.StoreJob;
import io.ottla.storage.remote.RemoteSegment;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Downloads of one kind, by key. Owned by a shard.
 *
 * <pre>
 *   queued ──its turn, and room──► running ──► ready  ──unused for long, or evicted──► gone
 *                                          └─► failed ──a pause──────────────────────► gone
 * </pre>
 *
 * <p>Values that their readers have {@linkplain #pass passed} are evicted first, and then the least recently used. A new
 * value stays long enough to be read. So in a full cache, readers take turns. An empty cache takes a value of any size.
 *
 * <p>The limits are those of the whole broker. The shards whose caches of this kind hold anything have equal parts of
 * them. So a lone reader has the whole cache on a machine with any number of cores.
 */
final class Cache<K, V> implements ReadLoop.Expiring {
    private static final long KEPT_MS = 1_000;
    private static final long HEAP_BYTES = 16 << 20;
    private static final int HEAP_ENTRIES = 4_096;

    private final ReadLoop loop;
    private final Limits limits;
    private final CacheParts.Part part;
    private final Consumer<V> onDrop;
    /** The least recently used first. */
    private final LinkedHashMap<K, Entry> entries = new LinkedHashMap<>();

    private final Queue<Entry> queued = new ArrayDeque<>();
    private int pending;

    enum Kind {
        PIECES,
        CUTS,
        TRANSACTIONS,
        SEARCHES
    }

    /** @param hasRoom tells if the caches of all shards may grow to this many bytes, for a download of this partition */
    record Limits(int entriesMax, LongSupplier bytesMax, long idleMaxMs, BiPredicate<Partition, Long> hasRoom) {}

    /** @param sizeBytes the expected size of the value */
    record Order<V>(
            Partition partition, RemoteSegment segment, int sizeBytes, StoreJob<V> job, Consumer<Throwable> onFailure) {
        Order(Partition partition, RemoteSegment segment, int sizeBytes, StoreJob<V> job) {
            this(partition, segment, sizeBytes, job, failure -> {});
        }
    }

    private final class Entry {
        private final K key;
        private final Order<V> order;
        private Arrival<V> arrival = Arrival.pending();
        private long arrivedMs;
        private long usedMs;
        private boolean isPassed;

        Entry(K key, Order<V> order) {
            this.key = key;
            this.order = order;
        }

        boolean isSettled() {
            return arrival.isReady() && nowMs() - arrivedMs >= KEPT_MS;
        }

        boolean isExpired() {
            long idleMs = Math.min(limits.idleMaxMs(), loop.reads.settings().idleMs());
            return switch (arrival.state()) {
                case READY -> loop.isStopped() || (isSettled() && nowMs() - usedMs >= idleMs);
                case FAILED -> nowMs() - arrivedMs >= ReadLoop.FAILURE_MS;
                case PENDING -> false;
            };
        }
    }

    Cache(ReadLoop loop, Kind kind, Limits limits, Consumer<V> onDrop) {
        this.loop = loop;
        part = loop.reads.partsOf(kind).open();
        this.limits = limits;
        this.onDrop = onDrop;
        loop.add(this);
    }

    /** A cache of small values, such as indexes. */
    static <K, V> Cache<K, V> inHeap(ReadLoop loop, Kind kind) {
        return new Cache<>(
                loop,
                kind,
                new Limits(HEAP_ENTRIES, () -> HEAP_BYTES, Long.MAX_VALUE, (partition, bytes) -> true),
                value -> {});
    }

    /** Returns the value, or orders it. While too many downloads are pending, the order is left to a later call. */
    Arrival<V> get(K key, Order<V> order) {
        Entry entry = entries.get(key);
        if (entry == null) {
            add(key, order);
            return Arrival.pending();
        }
        entries.putLast(key, entry);
        entry.usedMs = nowMs();
        entry.isPassed = false;
        return entry.arrival;
    }

    /** Orders a value that no reader needs yet, if half of the cache stays free for those that do. */
    void prepare(K key, Order<V> order) {
        if (queued.isEmpty() && !entries.containsKey(key)) {
            var inUse = entries.values().stream()
                    .filter(entry -> !entry.isPassed)
                    .mapToLong(entry -> entry.order.sizeBytes())
                    .summaryStatistics();
            if (fits(order, 2 * (inUse.getCount() + 1), 2 * (inUse.getSum() + order.sizeBytes()))) {
                add(key, order);
            }
        }
    }

    /** Notes that a reader has left some values of a partition behind. Tells if there were any. */
    boolean pass(Partition partition, Predicate<V> isBehind) {
        boolean hasFound = false;
        for (Entry entry : entries.values()) {
            if (entry.order.partition() == partition
                    && entry.arrival.isReady()
                    && isBehind.test(entry.arrival.value())) {
                entry.isPassed = true;
                hasFound = true;
            }
        }
        return hasFound;
    }

    /** Turns a value that has proved unusable into a failure. */
    void fail(K key) {
        Entry entry = entries.get(key);
        onDrop.accept(entry.arrival.value());
        entry.arrival = Arrival.failed();
        entry.arrivedMs = nowMs();
    }

    /** Safe from any thread. */
    long sizeBytes() {
        return part.bytes();
    }

    @Override
    public boolean expire() {
        entries.values().stream().filter(Entry::isExpired).toList().forEach(this::drop);
        shrinkToPart();
        beginQueued();
        part.setInUse(!entries.isEmpty());
        return !entries.isEmpty();
    }

    /** Gives up values when further shards have begun to read. The last one stays. */
    private void shrinkToPart() {
        for (int held = entries.size() - queued.size();
                held > 1 && !fits(entries.lastEntry().getValue().order, held, sizeBytes());
                held--) {
            if (!evictOne()) {
                return;
            }
        }
    }

    private void add(K key, Order<V> order) {
        if (pending < loop.reads.settings().pendingMax()) {
            Entry entry = new Entry(key, order);
            part.setInUse(true);
            pending++;
            entries.put(key, entry);
            queued.add(entry);
            beginQueued();
        }
    }

    private void beginQueued() {
        while (!loop.isStopped() && !queued.isEmpty() && makeRoom(queued.element().order)) {
            Entry entry = queued.remove();
            Order<V> order = entry.order;
            part.add(1, order.sizeBytes());
            loop.download(order.partition(), order.segment(), order.job(), (arrival, failure) -> {
                pending--;
                entry.arrival = arrival;
                entry.arrivedMs = nowMs();
                entry.usedMs = nowMs();
                failure.ifPresent(order.onFailure());
                if (entry.isExpired()) {
                    drop(entry);
                }
            });
        }
    }

    private boolean makeRoom(Order<V> order) {
        for (int held = entries.size() - queued.size();
                held > 0 && !fits(order, held + 1L, sizeBytes() + order.sizeBytes());
                held--) {
            if (!evictOne()) {
                return false;
            }
        }
        return !part.mustWait(order.sizeBytes(), limits.bytesMax().getAsLong());
    }

    private boolean evictOne() {
        Optional<Entry> evicted = first(entry -> entry.isPassed).or(() -> first(Entry::isSettled));
        evicted.ifPresent(this::drop);
        return evicted.isPresent();
    }

    private boolean fits(Order<V> order, long count, long bytes) {
        int parts = part.count();
        return parts * count <= limits.entriesMax()
                && parts * bytes <= limits.bytesMax().getAsLong()
                && limits.hasRoom().test(order.partition(), parts * bytes);
    }

    private Optional<Entry> first(Predicate<Entry> isWanted) {
        return entries.values().stream().filter(isWanted).findFirst();
    }

    private void drop(Entry entry) {
        entries.remove(entry.key);
        part.add(-1, -entry.order.sizeBytes());
        if (entry.arrival.isReady()) {
            onDrop.accept(entry.arrival.value());
        }
    }

    private long nowMs() {
        return loop.turn.steadyMs();
    }
}
