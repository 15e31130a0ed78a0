package io.ottla.broker.net;

import io.netty.buffer.ByteBufAllocator;
import io.ottla.broker.net.share.Claim;
import io.ottla.broker.net.share.SharedLimit;
import io.ottla.storage.budget.Sender;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Encodes large responses outside the I/O loops, and only when there is memory for them. Until then, a response keeps
 * its request's part of the heap. So clients that do not read their responses soon get no further requests handled.
 * For any thread.
 */
final class LargeResponses {
    /** A smaller response is encoded by its I/O loop, which takes less than a millisecond. */
    private static final int BYTES_MIN = 128 * 1024;

    /** The limit for a response that a slow request's thread has made. That thread can encode it without a switch. */
    private static final int OF_SLOW_THREAD_BYTES_MIN = 16 * 1024;

    private final SharedLimit memory;

    /** Takes half of the memory for unread responses, and an eighth as the reserve. The rest is for fetches. */
    LargeResponses(InFlightLimits limits) {
        this.memory = new SharedLimit(limits.unreadBytes() / 2, limits.unreadBytes() / 8);
    }

    /** The destination of a response. */
    interface Receiver {
        boolean isGone();

        ByteBufAllocator allocator();
    }

    /** A response with records never counts: its size has a limit, it is only copied, and Raft must not wait for it. */
    static boolean isLarge(ResponseBody body, int size) {
        return size >= (SlowRequestThreads.isCaller() ? OF_SLOW_THREAD_BYTES_MIN : BYTES_MIN) && !body.hasRecords();
    }

    /** @param whenEncoded gets the answer that takes the place of {@code send} */
    void encode(
            Answer.Send send,
            int size,
            Sender sender,
            Executor threads,
            Receiver receiver,
            Consumer<Answer> whenEncoded) {
        // A response that is encoded at once dies young. Behind the sender's other work, it would fill the old
        // generation.
        Optional<Claim> now = SlowRequestThreads.isCaller() ? memory.take(sender, size) : Optional.empty();
        if (now.isPresent()) {
            whenEncoded.accept(encode(send, now.get(), receiver));
        } else {
            memory.await(sender, size, held -> threads.execute(() -> whenEncoded.accept(encode(send, held, receiver))));
        }
    }

    private static Answer encode(Answer.Send send, Claim held, Receiver receiver) {
        if (receiver.isGone()) {
            held.close();
            return new Answer.Nothing(0);
        }
        try {
            return EncodedResponse.of(send, held, receiver.allocator());
        } catch (RuntimeException | OutOfMemoryError e) {
            return Answer.Close.ofUnwritten(e);
        }
    }
}
