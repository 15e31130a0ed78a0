package io.ottla.tools.read;

import io.ottla.tools.command.FailedException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Notices a topic that was deleted and created again. Kafka's consumer would go on at its old offsets, and so skip the
 * new topic's first records.
 */
final class TopicIds implements AutoCloseable {
    /** The consumer needs longer than this to turn to a new topic. */
    private static final Duration FRESH_FOR_RECORDS = Duration.ofMillis(100);

    private static final Duration FRESH_WHILE_IDLE = Duration.ofSeconds(5);
    private static final long LONG_READ_MS = 1_000;
    private static final int REQUEST_TIMEOUT_MS = 2_000;
    private static final int CHECK_TIMEOUT_MS = 5_000;

    private final Admin admin;
    private final List<String> topics;
    private final Consumer<String> warnings;
    private final Map<String, Uuid> ids = new HashMap<>();
    private long checkedAtNanos;
    private boolean isSilent;

    /** @param given the settings of Kafka's client */
    TopicIds(Map<String, Object> given, List<String> topics, Consumer<String> warnings) {
        Map<String, Object> settings = new HashMap<>(given);
        settings.put("request.timeout.ms", REQUEST_TIMEOUT_MS);
        settings.put("default.api.timeout.ms", CHECK_TIMEOUT_MS);
        this.admin = Admin.create(settings);
        this.topics = topics;
        this.warnings = warnings;
    }

    /**
     * Notes the ids once a read has lasted for a second, so that a short read needs no further client.
     *
     * @return the check for the end of the read
     */
    static Runnable ofLongRead(Map<String, Object> given, List<String> topics) {
        CompletableFuture<TopicIds> noted = CompletableFuture.supplyAsync(
                () -> {
                    TopicIds ids = new TopicIds(given, topics, silence -> {});
                    ids.check();
                    return ids;
                },
                CompletableFuture.delayedExecutor(LONG_READ_MS, TimeUnit.MILLISECONDS));
        return () -> {
            if (noted.isDone() && !noted.isCompletedExceptionally()) {
                try (TopicIds ids = noted.join()) {
                    ids.check();
                }
            }
        };
    }

    /** Call this before printing a record, or else with {@code hasRecord} false after a poll. */
    void checkIfDue(boolean hasRecord) {
        Duration fresh = hasRecord && !isSilent ? FRESH_FOR_RECORDS : FRESH_WHILE_IDLE;
        if (System.nanoTime() - checkedAtNanos > fresh.toNanos()) {
            check();
        }
    }

    /** @throws FailedException if a topic has lost the id that it had at the first check */
    void check() {
        boolean wasSilent = isSilent;
        isSilent = false;
        admin.describeTopics(topics).topicNameValues().forEach((topic, description) -> {
            try {
                Uuid id = description.get().topicId();
                if (!ids.computeIfAbsent(topic, first -> id).equals(id)) {
                    throw new FailedException("the topic '" + topic + "' was deleted and created again;"
                            + " start the command again to read the new topic");
                }
            } catch (ExecutionException failure) {
                if (failure.getCause() instanceof UnknownTopicOrPartitionException && ids.containsKey(topic)) {
                    throw new FailedException("the topic '" + topic + "' was deleted");
                }
                // The consumer reports a refusal itself.
                isSilent |= failure.getCause() instanceof TimeoutException;
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new FailedException("interrupted");
            }
        });
        if (isSilent && !wasSilent && !ids.isEmpty()) {
            warnings.accept("a broker does not respond, so new records may come late; the command keeps trying");
        }
        checkedAtNanos = System.nanoTime();
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
