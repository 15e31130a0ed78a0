package io.ottla.tools.read;

import io.ottla.tools.command.FailedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Notices a topic with delayed delivery, whose copy would lack the records that are not yet due. A consumer gets no
 * sign of those records, so only the topic's settings tell.
 */
final class DelayedTopics {
    private static final String DELAY = "ottla.delivery.delay.ms";

    private DelayedTopics() {}

    /**
     * A topic whose settings are unknown counts as not delayed.
     *
     * @param startMs the time at which the read began
     * @throws FailedException if some of the chosen records may have been hidden
     */
    static void check(Admin admin, Selection selection, long startMs) {
        find(admin, selection, startMs).ifPresent(topic -> {
            throw new FailedException("the topic '" + topic + "' has " + DELAY + ", so the output lacks any records"
                    + " that are not yet due. 'ottla backup' saves those too, and --stop-early accepts this end");
        });
    }

    private static Optional<String> find(Admin admin, Selection selection, long startMs) {
        try {
            for (var topic : admin.describeConfigs(describable(admin, selection.topics()))
                    .all()
                    .get()
                    .entrySet()) {
                long delayMs = Optional.ofNullable(topic.getValue().get(DELAY))
                        .map(ConfigEntry::value)
                        .map(text -> Long.parseLong(text.strip()))
                        .orElse(0L);
                if (delayMs > 0 && selection.times().end() > startMs - delayMs) {
                    return Optional.of(topic.getKey().name());
                }
            }
            return Optional.empty();
        } catch (ExecutionException unknown) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** A refused request would put a user who may only read into the audit log and into {@code ottla status}. */
    private static List<ConfigResource> describable(Admin admin, List<String> topics)
            throws ExecutionException, InterruptedException {
        return admin
                .describeTopics(topics, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .allTopicNames()
                .get()
                .values()
                .stream()
                .filter(topic -> Optional.ofNullable(topic.authorizedOperations())
                        .orElse(Set.of())
                        .contains(AclOperation.DESCRIBE_CONFIGS))
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))
                .toList();
    }
}
