package io.ottla.bench.queues;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;

/** Members of a share group that accept each record, on a thread each. They poll only during {@link #workUntil}. */
final class Workers implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final long PATIENCE_SECONDS = 300;

    private final List<KafkaShareConsumer<byte[], byte[]>> members;
    private final ExecutorService threads;
    private final AtomicLong taken = new AtomicLong();
    private final Set<Object> served = ConcurrentHashMap.newKeySet();

    Workers(WorkQueue queue, int count, Map<String, String> settings) {
        members = Stream.generate(() -> queue.member(settings)).limit(count).toList();
        threads = Executors.newFixedThreadPool(count);
    }

    /** True once each member has had a record, and so has its partition. */
    boolean haveAllJoined() {
        return served.size() == members.size();
    }

    /** Works until the group has had {@code total} records since its start. Returns the nanoseconds that this took. */
    long workUntil(long total) {
        var endNanos = new CompletableFuture<Long>().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS);
        long beginNanos = System.nanoTime();
        members.stream()
                .map(member -> CompletableFuture.runAsync(() -> work(member, total, endNanos), threads))
                .toList()
                .forEach(CompletableFuture::join);
        return endNanos.join() - beginNanos;
    }

    private void work(KafkaShareConsumer<byte[], byte[]> member, long total, CompletableFuture<Long> endNanos) {
        while (!endNanos.isDone()) {
            var records = member.poll(POLL);
            if (records.isEmpty()) {
                continue;
            }
            served.add(member);
            if (records.iterator().next().deliveryCount().orElseThrow() != 1) {
                endNanos.completeExceptionally(new IllegalStateException("a record came twice"));
            } else if (taken.addAndGet(records.count()) >= total) {
                endNanos.complete(System.nanoTime());
            }
        }
        member.commitAsync();
    }

    @Override
    public void close() {
        members.forEach(member -> threads.execute(member::close));
        threads.close();
    }
}
