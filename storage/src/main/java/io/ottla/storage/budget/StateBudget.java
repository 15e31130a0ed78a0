package io.ottla.storage.budget;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the state that a node keeps, and decides if it may keep more. Any thread may call it. Asking and counting are
 * two steps, so each thread may overshoot the limit by one request.
 *
 * <p>Past the limit, each kind has a small reserve, so that one client cannot lock out all others:
 *
 * <ul>
 *   <li>A kind may spend half of its reserve on new things, unless it holds more than half of the budget. So new
 *       producers can write while a client creates groups without end.
 *   <li>A thing that exists may grow while it is small beside the rest of the reserve. So a group gets its members back
 *       after a restart, and the largest groups are refused first.
 *   <li>A client that holds little of a kind may go on for both, and for half a reserve more. It gets at most half of
 *       what the others have left, and all clients of an address get seven eighths. So other clients still create
 *       groups while one client creates them without end.
 *   <li>A few {@link Newcomers} among the producers may go on after a pause, even for the client that has spent all.
 * </ul>
 *
 * <p>State that the node keeps in place of another node raises the limit, by half at most. So a failover takes no room
 * from clients. The heap needs no more for this than for a failover to a node whose budget is spent.
 */
public final class StateBudget {
    /** The key that sets the limit. */
    public static final String KEY = "ottla.state.max.bytes";

    /** With all reserves and the assured shares of caches, this is 63 % of the heap. A third of the heap is for requests. */
    private static final int PERCENT_OF_HEAP = 45;

    private static final int RESERVES_IN_LIMIT = 32;
    /** A thing may grow past the limit until it is so many times as large as the rest of the reserve. */
    private static final int SIZE_TO_REST = 4;

    /**
     * All reserves together. Metrics and manifests never spend theirs, which pays for the further halves of groups,
     * transactions, producers and metadata.
     */
    private static final int RESERVES = 8;

    /** A client with more than this part of all holdings of a kind has no share of the reserve. */
    private static final int LARGE_HOLDINGS_IN_ALL = 4;
    /** The clients of one address may spend so many times the rest of the reserve. */
    private static final int ORIGIN_TO_REST = 7;
    /** A holding below this part of the limit is never large. It explains nothing, so it is not named either. */
    private static final int SMALL_HOLDINGS_IN_LIMIT = 64;

    /** Above this level, the log and the console warn. */
    public static final int WARNING_PERCENT = 80;

    /** {@link Spare} state stays while all state is below this level. So a node that loads it all need not warn. */
    private static final int SPARE_PERCENT = 75;

    /** Below this level, the next rise is logged again. */
    private static final int CALM_PERCENT = 70;

    /** {@link Newcomers} may write until producers have spent so many reserves. */
    private static final int RESERVES_WITH_NEWCOMERS = 3;

    /** With one round of {@link Newcomers} a minute, on one partition, about a reserve lasts for a day. */
    private static final int RESERVE_BYTES_PER_NEWCOMER = 64 << 10;

    private static final StateKind[] KINDS = StateKind.values();
    private static final Logger LOG = LoggerFactory.getLogger(StateBudget.class);

    private final long ownLimitBytes;
    private final long reserveBytes;
    private final Consumer<StateKind> onRefusal;
    private final AtomicLong total = new AtomicLong();
    private final AtomicLong inheritedBytes = new AtomicLong();
    private final Map<StateKind, Counts> counts = new EnumMap<>(StateKind.class);
    private final Newcomers newcomers;
    private final SpareState spare = new SpareState();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    private static final class Counts {
        private final AtomicLong usedBytes = new AtomicLong();
        /** The part of its reserve that the kind has spent since the total passed the limit. */
        private final AtomicLong spentBytes = new AtomicLong();
        /** The refusals since the budget was last calm. */
        private final AtomicLong refusals = new AtomicLong();

        private final Holders holders;

        private Counts(StateKind kind) {
            holders = new Holders(kind);
        }
    }

    /** @param onRefusal called for each refusal, on the thread that asked */
    public StateBudget(long limitBytes, Consumer<StateKind> onRefusal) {
        this.onRefusal = onRefusal;
        this.ownLimitBytes = limitBytes;
        this.reserveBytes = limitBytes / RESERVES_IN_LIMIT;
        this.newcomers = new Newcomers(reserveBytes / RESERVE_BYTES_PER_NEWCOMER);
        for (StateKind kind : KINDS) {
            counts.put(kind, new Counts(kind));
        }
    }

    /** The limit of a node whose settings name none. */
    public static long defaultBytes(long heapBytes) {
        return heapBytes / 100 * PERCENT_OF_HEAP;
    }

    /** A budget that only counts, for tools and tests. */
    public static StateBudget unlimited() {
        return new StateBudget(Long.MAX_VALUE / 2, kind -> {});
    }

    /** Opens an account for one owner of state, such as a coordinator or a partition. */
    public Account open(StateKind kind) {
        return new Account(this, kind);
    }

    boolean hasRoomForNew(StateKind kind, long bytes) {
        return fits(bytes)
                || (usedBytes(kind) + bytes <= limitBytes() / 2 && spentBytes(kind) + bytes <= reserveBytes / 2);
    }

    boolean hasRoomForGrowth(StateKind kind, long sizeBytes, long bytes) {
        return fits(bytes) || sizeBytes + bytes <= SIZE_TO_REST * (reserveBytes - spentBytes(kind) - bytes);
    }

    /**
     * Has the last word on a request for which its kind has no room. Counts and logs a refusal.
     *
     * @param source null if the request is of no client
     */
    boolean admitsToShare(StateKind kind, Sender.Source source, long bytes) {
        return hasShare(kind, source, bytes) || refuse(kind, source);
    }

    /** Like {@link #admitsToShare}, for a new producer. */
    boolean admitsProducer(Sender.Source source, long bytes, long producerId, long earlierMs, long nowMs) {
        StateKind kind = StateKind.PRODUCERS;
        return hasShare(kind, source, bytes)
                || (spentBytes(kind) + bytes <= RESERVES_WITH_NEWCOMERS * reserveBytes
                        && usedBytes(kind) + bytes <= ownLimitBytes + RESERVES * reserveBytes
                        && newcomers.admits(producerId, earlierMs, nowMs))
                || refuse(kind, source);
    }

    /** Returns false, so that callers can return the result. */
    private boolean refuse(StateKind kind, Sender.Source source) {
        onRefusal.accept(kind);
        long count = counts.get(kind).refusals.incrementAndGet();
        // A flood gets a line each time that it has doubled.
        if (Long.bitCount(count) == 1) {
            String to = source == null ? "" : ", to " + source.sender();
            LOG.error("{}{} (refusal {} of this kind{})", refusal(kind), holderSentence(), count, to);
        }
        return false;
    }

    private boolean hasShare(StateKind kind, Sender.Source source, long bytes) {
        if (source == null) {
            return false;
        }
        Sender sender = source.sender();
        long limitBytes = limitBytes();
        long spentBytes = spentBytes(kind);
        // Stored state counts here too. Otherwise, each restart would give a flood a whole share again.
        long ofKind = reserveBytes * 3 / 2 - Math.max(spentBytes, usedBytes(kind) - limitBytes);
        long rest = Math.min(ofKind, limitBytes + RESERVES * reserveBytes - usedBytes()) - bytes;
        Holder.Amounts own = holders(kind).amountsOf(sender);
        long largeBytes =
                Math.max(limitBytes / SMALL_HOLDINGS_IN_LIMIT, holders(kind).bytes() / LARGE_HOLDINGS_IN_ALL);
        return own.bytes() <= largeBytes
                && Math.min(own.spentBytes(), spentBytes) + bytes <= rest
                && Math.min(holders(kind).spentBytesOf(sender.origin()), spentBytes) + bytes <= ORIGIN_TO_REST * rest;
    }

    private long spentBytes(StateKind kind) {
        return counts.get(kind).spentBytes.get();
    }

    Holders holders(StateKind kind) {
        return counts.get(kind).holders;
    }

    /** The client that holds the most of any kind. Empty if each holds little, as after a restart. */
    public Optional<Holding> largestHolding() {
        return counts.values().stream()
                .flatMap(each -> each.holders.largest().stream())
                .max(Comparator.comparingLong(Holding::bytes))
                .filter(holding -> holding.bytes() > limitBytes() / SMALL_HOLDINGS_IN_LIMIT);
    }

    /** Only for the log, since a refused client may not learn the names of others. */
    private String holderSentence() {
        return largestHolding()
                .map(most -> ". Since the node's start, " + most.holder() + " has added the most: about "
                        + size(most.bytes()) + " of " + most.kind().words() + exampleOf(most.kind()))
                .orElse("");
    }

    /** A client chooses the name, and must not be able to forge lines of the log. */
    private String exampleOf(StateKind kind) {
        return holders(kind)
                .exampleOfLargest()
                .map(name -> ", such as \"" + name.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}\"]", "?") + "\"")
                .orElse("");
    }

    public StateKind largestKind() {
        StateKind largest = KINDS[0];
        for (StateKind kind : KINDS) {
            largest = usedBytes(kind) > usedBytes(largest) ? kind : largest;
        }
        return largest;
    }

    /** Tells if so many more bytes stay within the limit. For state that a client can do without, such as a cache. */
    public boolean fits(long bytes) {
        return bytes <= 0 || total.get() + bytes <= limitBytes();
    }

    /** The reason of a refusal and its remedy, for the client and the log. */
    public String refusal(StateKind kind) {
        return "The node has no memory left for " + kind.words() + ". " + state();
    }

    private String state() {
        StateKind largest = largestKind();
        String causeAndAdvice = isTight(usedBytes())
                ? ", with " + size(usedBytes(largest)) + " for " + largest.words() + ". " + largest.advice()
                : ", and this request needs more than the rest. Ask for less";
        return "Its state takes " + size(usedBytes()) + " of " + size(limitBytes()) + causeAndAdvice + ", or raise "
                + KEY + ", which follows OTTLA_HEAP by default";
    }

    private boolean isTight(long bytes) {
        return bytes > limitBytes() / 100 * WARNING_PERCENT;
    }

    private static String size(long bytes) {
        return bytes >= 10 << 20 ? (bytes >> 20) + " MiB" : (bytes >> 10) + " KiB";
    }

    /** @param isStored whether the state was admitted earlier or elsewhere, and so spends nothing of the reserve */
    void count(StateKind kind, long bytes, boolean isStored) {
        counts.get(kind).usedBytes.addAndGet(bytes);
        long now = total.addAndGet(bytes);
        long limitBytes = limitBytes();
        if (now > limitBytes && !isStored) {
            counts.get(kind).spentBytes.accumulateAndGet(Math.min(bytes, now - limitBytes), StateBudget::sumFromZero);
        } else if (now <= limitBytes && now - bytes > limitBytes) {
            counts.values().forEach(each -> each.spentBytes.set(0));
        }
        if (isTight(now)) {
            if (!hasWarned.get() && hasWarned.compareAndSet(false, true)) {
                LOG.warn("The node will soon refuse new state. {}{}", state(), holderSentence());
            }
        } else if (hasWarned.get() && now < limitBytes / 100 * CALM_PERCENT) {
            hasWarned.set(false);
            newcomers.calmDown();
            counts.values().forEach(each -> each.refusals.set(0));
        }
    }

    private static long sumFromZero(long one, long other) {
        return Math.max(0, one + other);
    }

    void countInherited(long bytes) {
        inheritedBytes.addAndGet(bytes);
    }

    public long limitBytes() {
        return ownLimitBytes + Math.min(inheritedBytes.get(), ownLimitBytes / 2);
    }

    SpareState spare() {
        return spare;
    }

    /** The bytes of {@link Spare} state that must go. */
    long excessSpareBytes() {
        return Math.clamp(heldBytes() - ownLimitBytes / 100 * SPARE_PERCENT, 0, Math.max(0, spareBytes()));
    }

    public long spareBytes() {
        return spare.bytes();
    }

    /** All state in the heap, with the spare state. */
    public long heldBytes() {
        return usedBytes() + spareBytes();
    }

    /** The state that counts against the limit, which excludes the spare state. */
    public long usedBytes() {
        return total.get();
    }

    public long usedBytes(StateKind kind) {
        return counts.get(kind).usedBytes.get();
    }
}
