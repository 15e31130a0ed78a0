package io.ottla.compat.cluster;

import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;

/** An application that reads the topic of {@link NumberedRecords} as a member of a group, and tolerates no error. */
abstract class NumberReader implements AutoCloseable {
    static final String TOPIC = "app-numbers";
    static final int PARTITIONS = 3;
    static final Duration POLL = Duration.ofMillis(100);

    private static final Duration PROGRESS_WITHIN = Duration.ofMinutes(2);

    final String group;
    final Map<String, Object> connection;

    private final Map<Integer, Long> reached = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> ending = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    NumberReader(String group, Map<String, Object> connection) {
        this.group = group;
        this.connection = connection;
    }

    /** Works until {@code ending} is done. */
    abstract void run(CompletableFuture<Void> ending);

    /** Checks the results after the end, given the numbers in each partition of the topic. */
    abstract void check(Map<Integer, List<Long>> written);

    final void start() {
        ended.completeAsync(
                () -> {
                    run(ending);
                    return null;
                },
                task -> Thread.ofPlatform().daemon().name(group).start(task));
    }

    final Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.put("reconnect.backoff.max.ms", 200);
        settings.put("retry.backoff.max.ms", 200);
        settings.putAll(own);
        return settings;
    }

    /** Notes that the numbers of a partition below {@code end} are processed. */
    final void reach(int partition, long end) {
        reached.merge(partition, end, Math::max);
    }

    /** Waits until all records below these offsets are processed. Throws if the application has failed. */
    final void await(Map<TopicPartition, Long> ends) {
        Await.until(PROGRESS_WITHIN, () -> group + " to reach " + ends + "; it is at " + reached, () -> {
            if (ended.isDone()) {
                ended.join();
            }
            return ends.entrySet().stream()
                    .allMatch(end -> reached.getOrDefault(end.getKey().partition(), 0L) >= end.getValue());
        });
    }

    @Override
    public final void close() {
        ending.complete(null);
        ended.join();
    }
}
