package io.ottla.bridge.kafka;

import io.ottla.bridge.Bridge;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.Policy;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks a {@link CreateTopicPolicy} and an {@link AlterConfigPolicy}. Either may be missing. */
final class KafkaPolicies implements Bridge.Policies {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaPolicies.class);

    private final Optional<CreateTopicPolicy> topics;
    private final Optional<AlterConfigPolicy> configs;

    KafkaPolicies(Map<String, String> given) throws ReflectiveOperationException {
        topics = named("create.topic.policy.class.name", CreateTopicPolicy.class, given);
        configs = named("alter.config.policy.class.name", AlterConfigPolicy.class, given);
    }

    private static <T> Optional<T> named(String key, Class<T> kind, Map<String, String> given)
            throws ReflectiveOperationException {
        String name = given.getOrDefault(key, "");
        return name.isBlank() ? Optional.empty() : Optional.of(Instances.configured(name, kind, given));
    }

    @Override
    public Optional<ApiError> refusal(Policy.Proposal proposal) {
        try {
            switch (proposal) {
                case Policy.Creation creation -> validate(creation);
                case Policy.Alteration alteration -> validate(alteration, alteration.values());
            }
            return Optional.empty();
        } catch (Exception | Error thrown) {
            ApiError error = KafkaTypes.error(thrown);
            if (error.code() == ErrorCode.UNKNOWN_SERVER_ERROR) {
                LOG.error("Refused a change, since its policy failed", thrown);
            }
            return Optional.of(error);
        }
    }

    /** As in Kafka, the configurations of a new topic must pass the policy for configurations, too. */
    private void validate(Policy.Creation creation) {
        CreateTopics.NewTopic topic = creation.topic();
        if (!topic.configs().isEmpty()) {
            validate(creation, topic.configs());
        }
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        topic.assignments().forEach(each -> replicas.put(each.partitionId(), new ArrayList<>(each.brokers())));
        Map<String, String> values = new HashMap<>(topic.configs());
        topics.ifPresent(policy -> policy.validate(
                replicas.isEmpty()
                        ? new CreateTopicPolicy.RequestMetadata(
                                topic.name(), creation.partitions(), creation.replicationFactor(), null, values)
                        : new CreateTopicPolicy.RequestMetadata(topic.name(), null, null, replicas, values)));
    }

    private void validate(Policy.Proposal proposal, Map<String, String> values) {
        var resource = new ConfigResource(
                ConfigResource.Type.forId(proposal.resource().type().id()),
                proposal.resource().name());
        configs.ifPresent(
                policy -> policy.validate(new AlterConfigPolicy.RequestMetadata(resource, new HashMap<>(values))));
    }

    @Override
    public void close() {
        topics.ifPresent(policy -> Utils.closeQuietly(policy, "the policy for topics"));
        configs.ifPresent(policy -> Utils.closeQuietly(policy, "the policy for configurations"));
    }
}
