package io.ottla.compat.cluster;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * Creates one topic after the other on its own thread, while a test kills controllers. At the end, the test checks that
 * all acknowledged topics exist.
 */
final class TopicCreations implements AutoCloseable {
    private static final Duration PROGRESS_WITHIN = Duration.ofMinutes(2);
    private static final Duration PAUSE_MAX = Duration.ofMinutes(10);

    private final ProcessCluster cluster;
    private final AtomicBoolean isEnding = new AtomicBoolean();
    /** The names of the acknowledged topics. The key is the {@link System#nanoTime} of the answer. */
    private final NavigableMap<Long, String> acknowledged = new ConcurrentSkipListMap<>();

    private final AtomicBoolean isPaused = new AtomicBoolean();
    private final Thread thread = new Thread(this::run, "topic-creations");

    TopicCreations(ProcessCluster cluster) {
        this.cluster = cluster;
        thread.start();
    }

    private void run() {
        try (Admin admin = cluster.admin()) {
            for (int number = 0; !isEnding.get(); number++) {
                Await.until(PAUSE_MAX, () -> "the end of the pause", () -> !isPaused.get());
                String name = "topic-" + number;
                boolean exists = false;
                while (!exists && !isEnding.get()) {
                    exists = create(admin, name);
                }
                if (exists) {
                    acknowledged.put(System.nanoTime(), name);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns true if the topic exists now. After an error it may exist or not, so the same name is tried again. */
    private static boolean create(Admin admin, String name) throws InterruptedException {
        try {
            admin.createTopics(List.of(new NewTopic(name, Optional.of(1), Optional.empty())))
                    .all()
                    .get();
            return true;
        } catch (ExecutionException e) {
            return e.getCause() instanceof TopicExistsException;
        }
    }

    /**
     * Waits until {@code count} topics were acknowledged after {@code sinceNanos}. Returns the time until the first
     * acknowledgement.
     */
    Duration awaitMore(int count, long sinceNanos) {
        Await.until(
                PROGRESS_WITHIN,
                () -> count + " more topics beside " + acknowledged.size(),
                () -> acknowledged.tailMap(sinceNanos, false).size() >= count);
        return Duration.ofNanos(acknowledged.higherKey(sinceNanos) - sinceNanos);
    }

    /** Begins no creation until {@link #resume}. */
    void pause() {
        isPaused.set(true);
    }

    void resume() {
        isPaused.set(false);
    }

    /** Ends the creations, and returns the names of all topics that were acknowledged. */
    List<String> end() throws InterruptedException {
        isEnding.set(true);
        thread.join();
        return List.copyOf(acknowledged.values());
    }

    @Override
    public void close() {
        isEnding.set(true);
        thread.interrupt();
    }
}
