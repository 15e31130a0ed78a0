package io.ottla.broker.data.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Appends that wait for their acknowledgement, in the order of offsets. A partition has one list for {@code acks=all},
 * and one for all other appends. Owned by the partition.
 *
 * <p>Most partitions are idle. A linked list takes no memory while it is empty.
 */
final class PendingAcks {
    private Pending first;
    private Pending last;

    private static final class Pending {
        private final long requiredOffset;
        private final AppendReply reply;
        private final Consumer<AppendReply> to;
        private Pending next;

        private Pending(long requiredOffset, AppendReply reply, Consumer<AppendReply> to) {
            this.requiredOffset = requiredOffset;
            this.reply = reply;
            this.to = to;
        }
    }

    boolean isEmpty() {
        return first == null;
    }

    /** Sends {@code reply} once {@link #reached} is called with {@code requiredOffset} or more. */
    void add(long requiredOffset, AppendReply reply, Consumer<AppendReply> to) {
        append(new Pending(requiredOffset, reply, to));
    }

    private void append(Pending added) {
        if (first == null) {
            first = added;
        } else {
            last.next = added;
        }
        last = added;
    }

    /**
     * Answers all appends whose records are below {@code safeOffset}.
     *
     * @param safeOffset for {@code acks=all}, the high watermark. For all other appends, the offset below which no
     *     record waits for an fsync
     */
    void reached(long safeOffset) {
        while (first != null && first.requiredOffset <= safeOffset) {
            Pending done = takeFirst();
            done.to.accept(done.reply);
        }
    }

    /**
     * Answers all appends whose records are below {@code safeOffset}. Called while fewer replicas are in sync than
     * {@code min.insync.replicas} asks for. Producers then get an error, although their records are committed.
     * Coordinators get their normal reply.
     *
     * @param instead the error for producers
     */
    void reached(long safeOffset, AppendReply instead) {
        while (first != null && first.requiredOffset <= safeOffset) {
            Pending done = takeFirst();
            // Only producers use a Receiver.
            done.to.accept(done.to instanceof AppendReply.Receiver ? instead : done.reply);
        }
    }

    /** Fails the appends that reach beyond {@code endOffset}. Their records were not written. */
    void failBeyond(long endOffset, AppendReply instead) {
        List<Pending> failed = new ArrayList<>();
        Pending next = takeAll();
        while (next != null) {
            Pending one = next;
            next = one.next;
            one.next = null;
            if (one.requiredOffset > endOffset) {
                failed.add(one);
            } else {
                append(one);
            }
        }
        failed.forEach(one -> one.to.accept(instead));
    }

    /** Answers all appends with {@code instead}. */
    void fail(AppendReply instead) {
        for (Pending failed = takeAll(); failed != null; failed = failed.next) {
            failed.to.accept(instead);
        }
    }

    /**
     * Removes the first entry, and cuts its link to the next one. Garbage in the old generation is collected late. Its
     * links would keep newer entries in memory until then.
     */
    private Pending takeFirst() {
        Pending taken = first;
        first = taken.next;
        taken.next = null;
        if (first == null) {
            last = null;
        }
        return taken;
    }

    private Pending takeAll() {
        Pending all = first;
        first = null;
        last = null;
        return all;
    }
}
