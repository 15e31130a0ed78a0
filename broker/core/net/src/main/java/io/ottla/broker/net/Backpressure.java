package io.ottla.broker.net;

import io.ottla.broker.net.frame.FrameAssembler;
import io.ottla.broker.net.frame.FrameMemory;
import io.ottla.broker.net.share.Holdings;
import io.ottla.storage.budget.Sender;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Counts the memory for requests and unread responses of all connections, and says whether there is room for more.
 * Called by all I/O loops.
 *
 * <p>A frame is a request, preceded by its size in bytes. Large frames must leave memory free for smaller ones:
 *
 * <ul>
 *   <li>Small frames, such as heartbeats, may use all memory.
 *   <li>Frames from {@link FrameAssembler#LARGE_FRAME_BYTES} on must leave an eighth free.
 *   <li>Frames above {@link FrameMemory#TRUSTED_BYTES} must leave a quarter free.
 * </ul>
 *
 * <p>A sender that holds at most a sixteenth may go a sixteenth further, with beginnings and with rests. So its frames
 * get in while the frames of a greedy sender wait.
 *
 * <p>A frame above {@code TRUSTED_BYTES} takes its memory in two steps: first for its beginning, then for its rest. The
 * rests of all frames share half of the memory. While no rest has memory, the next one gets it, however large it is.
 * Its frame can then finish and free the memory. So frames cannot wait for each other for ever.
 *
 * <p>A rest is huge if it needs more than a quarter of the memory. Only one frame at a time may have a huge rest. This
 * rest counts as a quarter, so that other frames still fit.
 */
final class Backpressure {
    /**
     * A connection that waits for memory asks again each millisecond, or later on a busy loop. So if the last refusal
     * is older than this, no connection waits.
     */
    private static final long STILL_WAITING_NS = TimeUnit.SECONDS.toNanos(1);

    private final AtomicLong beginningBytes = new AtomicLong();
    private final AtomicLong restBytes = new AtomicLong();
    /** The size of the huge rest; 0 when there is none. */
    private final AtomicLong hugeRestBytes = new AtomicLong();

    private final Holdings<Sender> largeFrames = new Holdings<>();
    private final AtomicLong unreadBytes = new AtomicLong();

    private final long totalBytes;
    private final long unreadBytesMax;
    private final BooleanSupplier overloaded;
    private volatile long lastRefusalNs = System.nanoTime() - STILL_WAITING_NS;

    /**
     * Creates the counters.
     *
     * @param overloaded whether the shards are behind; called by the I/O loops for each frame
     */
    Backpressure(InFlightLimits limits, BooleanSupplier overloaded) {
        this.totalBytes = limits.totalBytes();
        this.unreadBytesMax = limits.unreadBytes();
        this.overloaded = overloaded;
    }

    boolean isOverloaded() {
        return overloaded.getAsBoolean();
    }

    /** Counts the memory of a sender's large frames: positive when it is taken, negative when it is given back. */
    void charge(Sender sender, int bytes) {
        largeFrames.add(sender, bytes);
    }

    /** The memory that a sender may use beyond the usual limits, if it takes {@code bytes} more. */
    long extraBytesOf(Sender sender, int bytes) {
        long sixteenth = totalBytes / 16;
        return largeFrames.of(sender) + bytes <= sixteenth ? sixteenth : 0;
    }

    /** Takes memory for the beginning of a frame. Returns false when there is too little. */
    boolean takeBeginning(int frameBytes, long extraBytes) {
        int bytes = FrameMemory.beginningOf(frameBytes);
        long othersAndIt = beginningBytes.addAndGet(bytes) + restBytes.get() + countedOfHugeRest();
        boolean isAlone = othersAndIt == bytes;
        if (isAlone || othersAndIt <= totalBytes - totalBytes / 8 * eighthsLeftBy(frameBytes) + extraBytes) {
            return true;
        }
        beginningBytes.addAndGet(-bytes);
        return refuse();
    }

    /** Takes memory for the rest of a frame whose beginning has arrived. Returns false when there is too little. */
    boolean takeRest(int frameBytes, long extraBytes) {
        int bytes = FrameMemory.restOf(frameBytes);
        if (isHuge(bytes)) {
            boolean fits = restBytes.get() <= totalBytes / 4 && hugeRestBytes.compareAndSet(0, bytes);
            return fits || refuse();
        }
        long othersAndIt = restBytes.addAndGet(bytes);
        long allRests = othersAndIt + countedOfHugeRest();
        boolean isAlone = othersAndIt == bytes;
        if (isAlone || (allRests <= totalBytes / 2 + extraBytes && beginningBytes.get() + allRests <= totalBytes)) {
            return true;
        }
        restBytes.addAndGet(-bytes);
        return refuse();
    }

    /**
     * Frees the memory of a frame.
     *
     * @param bytes the size of the whole frame, or only of its beginning if it has taken no memory for the rest
     */
    void giveBack(int bytes) {
        beginningBytes.addAndGet(-FrameMemory.beginningOf(bytes));
        int rest = FrameMemory.restOf(bytes);
        if (isHuge(rest)) {
            hugeRestBytes.set(0);
        } else if (rest > 0) {
            restBytes.addAndGet(-rest);
        }
    }

    private boolean isHuge(int restBytes) {
        return restBytes > totalBytes / 4;
    }

    private long countedOfHugeRest() {
        return Math.min(hugeRestBytes.get(), totalBytes / 4);
    }

    /** True if a connection waits for memory. */
    boolean isShort() {
        return System.nanoTime() - lastRefusalNs < STILL_WAITING_NS;
    }

    /** Counts the memory of a response: positive when it is queued for the client, negative when it has been sent. */
    void addUnread(int bytes) {
        unreadBytes.addAndGet(bytes);
    }

    /** True if unread responses have reached their limit. A client must then read its responses before it can send. */
    boolean isFullOfResponses() {
        return unreadBytes.get() > unreadBytesMax;
    }

    long requestBytes() {
        return beginningBytes.get() + restBytes.get() + hugeRestBytes.get();
    }

    private static int eighthsLeftBy(int frameBytes) {
        if (frameBytes < FrameAssembler.LARGE_FRAME_BYTES) {
            return 0;
        }
        return frameBytes <= FrameMemory.TRUSTED_BYTES ? 1 : 2;
    }

    private boolean refuse() {
        lastRefusalNs = System.nanoTime();
        return false;
    }
}
