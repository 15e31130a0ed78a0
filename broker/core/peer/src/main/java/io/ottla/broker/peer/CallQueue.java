package io.ottla.broker.peer;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.TreeSet;

/**
 * The calls to one node. Some wait to be sent, and some wait for their answers. The node answers in the order of the
 * calls. Owned by {@link PeerConnection}.
 *
 * <p>A sent call stays in the queue after its timeout. Its answer may still come.
 */
final class CallQueue {
    private final PeerSettings.Limits limits;
    private final Deque<PendingCall<?>> sent = new ArrayDeque<>();
    private final Deque<PendingCall<?>> unsent = new ArrayDeque<>();

    /** The calls without an outcome. */
    private final TreeSet<PendingCall<?>> open =
            new TreeSet<>(Comparator.<PendingCall<?>>comparingLong(PendingCall::deadlineMs)
                    .thenComparingInt(PendingCall::correlation));

    private long bytes;

    CallQueue(PeerSettings.Limits limits) {
        this.limits = limits;
    }

    boolean hasRoomFor(PendingCall<?> call) {
        int count = sent.size() + unsent.size();
        return count == 0 || (count < limits.calls() && bytes + call.bytes() <= limits.requestBytes());
    }

    void add(PendingCall<?> call) {
        unsent.add(call);
        open.add(call);
        bytes += call.bytes();
    }

    /** Takes out the first call that waits to be sent; null if there is none. */
    PendingCall<?> nextUnsent() {
        PendingCall<?> call = unsent.poll();
        if (call != null) {
            bytes -= call.bytes();
        }
        return call;
    }

    /** Adds a call from {@link #nextUnsent} to those that wait for their answers. */
    void sent(PendingCall<?> call) {
        sent.add(call);
        bytes += call.bytes();
    }

    /** The call whose answer comes next; null if there is none. */
    PendingCall<?> firstSent() {
        return sent.peek();
    }

    /** Takes out the call whose answer comes next; null if there is none. */
    PendingCall<?> nextSent() {
        PendingCall<?> call = sent.poll();
        if (call != null) {
            bytes -= call.bytes();
        }
        return call;
    }

    /** Notes that a call has an outcome. Returns false if it had one already. */
    boolean close(PendingCall<?> call) {
        return open.remove(call);
    }

    boolean hasSent() {
        return !sent.isEmpty();
    }

    boolean hasUnsent() {
        return !unsent.isEmpty();
    }

    /** Tells if the first sent call has timed out. No other answer can come before the answer to this call. */
    boolean isStuck(long nowMs) {
        return hasSent() && sent.peek().deadlineMs() <= nowMs;
    }

    /** Closes the next call that has timed out, and returns it; null if there is none. */
    PendingCall<?> nextOverdue(long nowMs) {
        return open.isEmpty() || open.first().deadlineMs() > nowMs ? null : open.pollFirst();
    }

    /** Takes out a call that waits to be sent. Returns false if it was sent. */
    boolean takeBack(PendingCall<?> call) {
        boolean isUnsent = unsent.remove(call);
        bytes -= isUnsent ? call.bytes() : 0;
        return isUnsent;
    }

    long deadlineMs() {
        return open.isEmpty() ? Long.MAX_VALUE : open.first().deadlineMs();
    }
}
