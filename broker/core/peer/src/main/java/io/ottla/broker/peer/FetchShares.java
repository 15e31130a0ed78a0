package io.ottla.broker.peer;

import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides memory among fetches. Each fetch reserves a share before it is sent, asks for no more than that, and keeps the
 * share until its response is freed. Any thread may use this class.
 *
 * <p>A share is a sixteenth of the free memory. A connection that has just received more gets twice its last response, up
 * to half of the free memory. So idle connections leave room for busy ones, and a frozen leader holds only its own share.
 *
 * <p>A leader sends its first batch even if that is larger than the share. So each connection can exceed the budget by
 * one batch.
 */
public final class FetchShares {
    /** The smallest share, which a fetch gets even if no memory is free. */
    static final int SHARE_MIN_BYTES = 64 << 10;

    /** The share that is worth a wait. With less, a leader would read its disk in small pieces. */
    static final int AWAITED_BYTES = 1 << 20;

    /** A follower must keep telling its position, since the leader keeps tombstones only for followers that do. */
    static final int WAIT_MAX_MS = 3_000;

    private static final Logger LOG = LoggerFactory.getLogger(FetchShares.class);

    /** What a fetch does while little memory is free. */
    enum Shortage {
        FETCH_LESS,
        /** Fetches wait in the order of their arrival, for up to {@link #WAIT_MAX_MS}. */
        WAIT
    }

    /** Sends a fetch, on any thread. */
    @FunctionalInterface
    public interface Sending {
        void send(Consumer<Outcome<FetchResponse>> then);
    }

    private final long maxBytes;
    private final Shortage shortage;
    private final PeerLoop loop;
    private final AtomicLong reservedBytes = new AtomicLong();
    private final AtomicLong receivedBytes = new AtomicLong();

    /** The thread that removes a fetch sends it. */
    private final Queue<Fetch> waiting = new ConcurrentLinkedQueue<>();

    FetchShares(long maxBytes, Shortage shortage, PeerLoop loop) {
        this.maxBytes = maxBytes;
        this.shortage = shortage;
        this.loop = loop;
    }

    public Account newAccount() {
        return new Account();
    }

    /** The bytes of records in responses that are not freed yet. */
    long receivedBytes() {
        return receivedBytes.get();
    }

    int waitingFetches() {
        return waiting.size();
    }

    /** The fetches of one connection. Each fetch follows the outcome of the last one. */
    public final class Account {
        private int lastBytes;

        /** The largest batch that has exceeded its share. It fades, or it would hold up other fetches for good. */
        private int batchBytes;

        private Account() {}

        /**
         * Lowers the request's {@code maxBytes} to its share, and sends the request now or later.
         *
         * @param then runs on any thread, and must free an {@link Outcome.Answered}
         */
        public void fetch(FetchRequest request, Sending sending, Consumer<Outcome<FetchResponse>> then) {
            Fetch fetch = new Fetch(this, request, sending, then);
            if (shortage == Shortage.FETCH_LESS) {
                fetch.sendAnyway();
                return;
            }
            waiting.add(fetch);
            sendWaiting();
            if (waiting.contains(fetch)) {
                endWaitLater(fetch);
            }
        }
    }

    private void endWaitLater(Fetch fetch) {
        Runnable end = () -> {
            if (waiting.remove(fetch)) {
                fetch.sendAnyway();
                sendWaiting();
            }
        };
        try {
            loop.after(WAIT_MAX_MS, end);
        } catch (RejectedExecutionException ended) {
            end.run();
        }
    }

    private void sendWaiting() {
        for (Fetch first = waiting.peek(); first != null; first = waiting.peek()) {
            long takenBytes = reservedBytes.get();
            int share = first.shareOf(maxBytes - takenBytes, Math.max(AWAITED_BYTES, first.account.batchBytes));
            if (takenBytes > 0 && takenBytes + share > maxBytes) {
                return;
            }
            if (reservedBytes.compareAndSet(takenBytes, takenBytes + share)) {
                if (waiting.remove(first)) {
                    first.send(share);
                } else {
                    reservedBytes.addAndGet(-share);
                }
            }
        }
    }

    private void release(int share, int recordBytes) {
        receivedBytes.addAndGet(-recordBytes);
        reservedBytes.addAndGet(-share);
        sendWaiting();
    }

    private static int recordBytesIn(FetchResponse response) {
        int bytes = 0;
        for (FetchResponse.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponse.PartitionData data : topic.partitions()) {
                bytes += data.records() instanceof BufferRecords records
                        ? records.buffer().remaining()
                        : 0;
            }
        }
        return bytes;
    }

    private final class Fetch {
        private final Account account;
        private final FetchRequest request;
        private final Sending sending;
        private final Consumer<Outcome<FetchResponse>> then;

        Fetch(Account account, FetchRequest request, Sending sending, Consumer<Outcome<FetchResponse>> then) {
            this.account = account;
            this.request = request;
            this.sending = sending;
            this.then = then;
        }

        /** Returns a power of two, so that the response fits a buffer of that size. */
        int shareOf(long freeBytes, int leastBytes) {
            long dueBytes = Math.max(freeBytes / 16, 2L * ResponseBuffers.roomFor(account.lastBytes));
            long share = Long.highestOneBit(Math.max(0, Math.min(dueBytes, freeBytes / 2)));
            int usefulBytes = ResponseBuffers.roomFor(Math.max(request.maxBytes(), account.batchBytes));
            return (int) Math.min(usefulBytes, Math.max(share, ResponseBuffers.roomFor(leastBytes)));
        }

        void sendAnyway() {
            int share = shareOf(maxBytes - reservedBytes.get(), SHARE_MIN_BYTES);
            reservedBytes.addAndGet(share);
            send(share);
        }

        void send(int share) {
            if (share < request.maxBytes()) {
                // A leader could wait in vain for more than it may send.
                request.maxBytes(share).minBytes(Math.min(request.minBytes(), share / 2));
            }
            try {
                sending.send(outcome -> ended(outcome, share));
            } catch (RuntimeException unforeseen) {
                // Nothing else would end the fetch.
                LOG.error("Could not send a fetch, and tries again", unforeseen);
                ended(new Outcome.Disconnected<>("this broker has failed to send the request"), share);
            }
        }

        private void ended(Outcome<FetchResponse> outcome, int share) {
            if (!(outcome instanceof Outcome.Answered<FetchResponse> answer)) {
                release(share, 0);
                then.accept(outcome);
                return;
            }
            int bytes = recordBytesIn(answer.response());
            int heldBytes = Math.max(share, bytes);
            account.lastBytes = bytes;
            if (bytes > share) {
                account.batchBytes = Math.max(account.batchBytes, bytes);
                reservedBytes.addAndGet(bytes - share);
            } else if (bytes > 0) {
                account.batchBytes -= account.batchBytes / 8;
            }
            receivedBytes.addAndGet(bytes);
            then.accept(new Outcome.Answered<>(answer.response(), answer.version(), () -> {
                answer.free();
                release(heldBytes, bytes);
            }));
        }
    }
}
