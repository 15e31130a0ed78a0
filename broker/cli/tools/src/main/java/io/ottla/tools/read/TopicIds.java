package io.ottla.tools.read;

import io.ottla.tools.command.FailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Notices a topic that was deleted and created again. Kafka's consumer would go on at its old offsets, and so skip the
 * new topic's first records.
 */
final class TopicIds {
    /** The consumer needs longer than this to turn to a new topic. */
    private static final Duration FRESH_FOR_RECORDS = Duration.ofMillis(100);

    private static final Duration FRESH_WHILE_IDLE = Duration.ofSeconds(5);
    private static final int REQUEST_TIMEOUT_MS = 2_000;
    private static final int CHECK_TIMEOUT_MS = 5_000;

    private final Admin admin;
    private final Map<String, Uuid> ids;
    private final Consumer<String> warnings;
    private long checkedAtNanos;
    private boolean isSilent;

    /** @param ids those of the topics before the first fetch */
    TopicIds(Admin admin, Map<String, Uuid> ids, Consumer<String> warnings) {
        this.admin = admin;
        this.ids = ids;
        this.warnings = warnings;
    }

    /** Returns a client for {@link #checkIfDue}. Records wait for that check, so the client soon leaves a silent broker. */
    static Admin impatientClient(Map<String, Object> given) {
        Map<String, Object> settings = new HashMap<>(given);
        settings.put("request.timeout.ms", REQUEST_TIMEOUT_MS);
        settings.put("default.api.timeout.ms", CHECK_TIMEOUT_MS);
        return Admin.create(settings);
    }

    /** The check at the end of a read. It warns of each topic whose id it could not get. */
    void checkAtEnd() {
        check().forEach(topic -> warnings.accept("could not check if the topic '" + topic
                + "' was deleted and created again during the read; if it was, the output lacks records"));
    }

    /** Call this before printing a record, or else with {@code hasRecord} false after a poll. */
    void checkIfDue(boolean hasRecord) {
        Duration fresh = hasRecord && !isSilent ? FRESH_FOR_RECORDS : FRESH_WHILE_IDLE;
        if (System.nanoTime() - checkedAtNanos > fresh.toNanos()) {
            boolean wasSilent = isSilent;
            check();
            if (isSilent && !wasSilent) {
                warnings.accept("a broker does not respond, so new records may come late; the command keeps trying");
            }
            checkedAtNanos = System.nanoTime();
        }
    }

    /**
     * Returns the topics whose ids are unknown now.
     *
     * @throws FailedException if a topic has lost its id
     */
    private List<String> check() {
        List<String> unchecked = new ArrayList<>();
        isSilent = false;
        admin.describeTopics(ids.keySet()).topicNameValues().forEach((topic, description) -> {
            try {
                if (!description.get().topicId().equals(ids.get(topic))) {
                    throw new FailedException("the topic '" + topic + "' was deleted and created again;"
                            + " start the command again to read the new topic");
                }
            } catch (ExecutionException failure) {
                if (failure.getCause() instanceof UnknownTopicOrPartitionException) {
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
        return unchecked;
    }
}
