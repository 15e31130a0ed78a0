package io.ottla.broker.mirror.copy;

import io.ottla.broker.metrics.Counter;
import io.ottla.broker.net.dispatch.quota.TokenBucket;
import io.ottla.broker.peer.FetchShares;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Counts the bytes that this broker fetches from one source, and keeps them below the user's throttle and the node's memory. For any thread. */
public final class CopyLimit {
    /** A raised throttle takes effect after this time at the latest. */
    private static final int PAUSE_MAX_MS = 60_000;

    private final Supplier<OptionalLong> bytesPerSecond;
    private final Counter bytes;
    private final FetchShares memory;
    private final AtomicReference<TokenBucket> bucket = new AtomicReference<>(TokenBucket.FULL);

    public CopyLimit(Supplier<OptionalLong> bytesPerSecond, Counter bytes, FetchShares memory) {
        this.bytesPerSecond = bytesPerSecond;
        this.bytes = bytes;
        this.memory = memory;
    }

    FetchShares.Account newAccount() {
        return memory.newAccount();
    }

    /** The size for the next answer. It is worth half a second, since the pause after it holds up all partitions. */
    long answerBytesMax() {
        return Math.max(1, bytesPerSecond.get().orElse(Long.MAX_VALUE) / 2);
    }

    /** Notes an answer, and returns the pause before the next request. */
    long pauseAfter(long fetchedBytes, long nowMs) {
        bytes.add(fetchedBytes);
        OptionalLong limit = fetchedBytes == 0 ? OptionalLong.empty() : bytesPerSecond.get();
        if (limit.isEmpty()) {
            return 0;
        }
        double rate = limit.getAsLong();
        TokenBucket after =
                bucket.updateAndGet(last -> last.refilled(rate, 0, nowMs).minus((double) fetchedBytes));
        return Math.min(PAUSE_MAX_MS, after.debtMs(rate));
    }
}
