package io.ottla.controller.decide;

import io.ottla.controller.image.ConfigResource;
import java.util.Map;
import java.util.Optional;

/** The operator's own rules for new topics and configurations. They are asked after the controller's checks. */
@FunctionalInterface
public interface Policy {
    Policy NONE = proposal -> Optional.empty();

    /** Returns empty if the change may be made. */
    Optional<ApiError> refusal(Proposal proposal);

    /** A change that the controller is about to make. Equal changes have equal proposals. */
    sealed interface Proposal {
        ConfigResource resource();
    }

    /** A new topic, with the numbers that it gets after the defaults are applied. */
    record Creation(CreateTopics.NewTopic topic, int partitions, short replicationFactor) implements Proposal {
        @Override
        public ConfigResource resource() {
            return ConfigResource.topic(topic.name());
        }
    }

    /** @param values the keys that the client has named and that change; the value null removes a key */
    record Alteration(ConfigResource resource, Map<String, String> values) implements Proposal {}
}
