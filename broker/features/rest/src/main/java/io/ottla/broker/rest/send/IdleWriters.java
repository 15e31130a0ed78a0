package io.ottla.broker.rest.send;

import io.ottla.wire.io.Uuid;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Keeps writers between requests, since a leader remembers each producer id for a day. A partition so has as many ids as
 * it has had requests at the same time. Any thread may use it.
 */
final class IdleWriters {
    private static final int WRITER_BYTES = 200;

    private final Map<Key, Stack> byPartition = new ConcurrentHashMap<>();
    private final AtomicInteger count = new AtomicInteger();
    private final long countMax;

    record Key(Uuid topicId, int partition) {}

    /** @param rest null at the bottom */
    private record Stack(Writer top, Stack rest) {}

    IdleWriters(long bytesMax) {
        this.countMax = bytesMax / WRITER_BYTES;
    }

    Optional<Writer> take(Key key) {
        var taken = new AtomicReference<Writer>();
        byPartition.computeIfPresent(key, (_, stack) -> {
            taken.set(stack.top());
            count.decrementAndGet();
            return stack.rest();
        });
        return Optional.ofNullable(taken.get());
    }

    /** Forgets all writers at the limit. That also removes those of deleted topics. */
    void add(Key key, Writer writer) {
        if (count.incrementAndGet() > countMax) {
            byPartition.clear();
            count.set(1);
        }
        byPartition.compute(key, (_, rest) -> new Stack(writer, rest));
    }
}
