package io.ottla.broker.net.dispatch;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntConsumer;

/**
 * A request quota for tests. It gives all clients the same throttle time.
 *
 * @param isSet false if no client has a limit. Then the broker does not use {@code waitMs}
 * @param waitMs the throttle time
 * @param spentNs the times that were charged to clients
 */
record ScriptedQuota(boolean isSet, int waitMs, Queue<Long> spentNs) implements RequestQuota {
    ScriptedQuota(boolean isSet, int waitMs) {
        this(isSet, waitMs, new ConcurrentLinkedQueue<>());
    }

    @Override
    public void spent(RequestContext client, long durationNs) {
        spentNs.add(durationNs);
    }

    @Override
    public void throttled(RequestContext client, IntConsumer throttleTimeMs) {
        throttleTimeMs.accept(waitMs);
    }
}
