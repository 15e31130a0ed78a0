package io.ottla.tools.read;

import io.ottla.tools.command.FailedException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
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
    private final Map<String, Uuid> ids = new ConcurrentHashMap<>();

    /** The topics for which at least one check got no id. */
    private final Set<String> unchecked = new TreeSet<>();

    private long checkedAtNanos;
    private boolean isSilent;

    /** @param given the settings of Kafka's client */
    TopicIds(Map<String, Object> given, List<String> topics, Consumer<String> warnings) {
        this(adminOf(given), topics, warnings);
    }

    private TopicIds(Admin admin, List<String> topics, Consumer<String> warnings) {
        this.admin = admin;
        this.topics = topics;
        this.warnings = warnings;
    }

    private static Admin adminOf(Map<String, Object> given) {
        Map<String, Object> settings = new HashMap<>(given);
        settings.put("request.timeout.ms", REQUEST_TIMEOUT_MS);
        settings.put("default.api.timeout.ms", CHECK_TIMEOUT_MS);
        return Admin.create(settings);
    }

    /**
     * Notes the ids once a read has lasted for a second, so that a short read needs no further client.
     *
     * @return the check for the end of the read, which warns of each topic whose id a check could not get
     */
    static Runnable ofLongRead(Map<String, Object> given, List<String> topics, Consumer<String> warnings) {
        Executor later = CompletableFuture.delayedExecutor(LONG_READ_MS, TimeUnit.MILLISECONDS);
        return ofLongRead(() -> adminOf(given), topics, warnings, later);
    }

    /** @param later runs the first check */
    static Runnable ofLongRead(Supplier<Admin> admin, List<String> topics, Consumer<String> warnings, Executor later) {
        CompletableFuture<TopicIds> noted = CompletableFuture.supplyAsync(
                () -> {
                    TopicIds ids = new TopicIds(admin.get(), topics, silence -> {});
                    ids.check();
                    ids.noteMissingIdsLater();
                    return ids;
                },
                later);
        return () -> {
            if (noted.isCompletedExceptionally()) {
                warnOfUnchecked(topics, warnings);
            } else if (noted.isDone()) {
                try (TopicIds ids = noted.join()) {
                    ids.check();
                    warnOfUnchecked(ids.unchecked, warnings);
                }
            }
        };
    }

    /** Leaves a request with the client, which repeats the request until a broker responds or the read ends. */
    private void noteMissingIdsLater() {
        if (!unchecked.isEmpty()) {
            admin.describeTopics(List.copyOf(unchecked), new DescribeTopicsOptions().timeoutMs(Integer.MAX_VALUE))
                    .topicNameValues()
                    .forEach((topic, description) -> {
                        var unused = description.thenApply(found -> ids.putIfAbsent(topic, found.topicId()));
                    });
        }
    }

    private static void warnOfUnchecked(Collection<String> topics, Consumer<String> warnings) {
        topics.forEach(topic -> warnings.accept("could not check if the topic '" + topic
                + "' was deleted and created again during the read; if it was, the output lacks records"));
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
                unchecked.add(topic);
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
