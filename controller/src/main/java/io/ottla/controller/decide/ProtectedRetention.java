package io.ottla.controller.decide;

import io.ottla.controller.configdef.DefaultsFeature;
import io.ottla.controller.configdef.DeletionRules;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses the settings by which a protected topic would delete records that it keeps now, such as a lower retention
 * or a further cleanup policy. They may be the topic's own, or the brokers' defaults. For one request.
 *
 * <p>The protection from before the request counts. So a request that replaces all settings from a template cannot both
 * lift the protection and delete the records.
 */
final class ProtectedRetention {
    private static final String LIFT =
            "give it the setting " + OttlaConfigKeys.DELETION_PROTECTION + "=false, in a change of its own.";

    private final DecisionInput input;

    /** Has the earlier changes of the request, since two changes may lower a retention only together. */
    private ClusterImage admitted;

    /** The distinct defaults of the brokers, up to {@link #admitted}; empty until a protected topic needs them. */
    private List<Defaults> defaults = List.of();

    /** The defaults of a broker, before the request and after a part of it. */
    private record Defaults(DeletionRules before, DeletionRules after) {}

    ProtectedRetention(DecisionInput input) {
        this.input = input;
        this.admitted = input.image();
    }

    Optional<ApiError> refusal(ConfigResource resource, ConfigChange change) {
        return imageAfter(resource, change)
                .flatMap(changed ->
                        isOfBrokers(resource) ? refusalOfDefaults(changed) : refusalOfOwn(resource.name(), changed))
                .map(message -> new ApiError(ErrorCode.POLICY_VIOLATION, message));
    }

    /** Takes note of a change after all its checks. A refused one has no records. */
    void note(ConfigResource resource, ConfigChange change) {
        imageAfter(resource, change).ifPresent(changed -> {
            admitted = changed;
            defaults = isOfBrokers(resource) ? List.of() : defaults;
        });
    }

    /** Empty unless the change may touch the retention of a protected topic. */
    private Optional<ClusterImage> imageAfter(ConfigResource resource, ConfigChange change) {
        if (!isOfBrokers(resource) && !isProtected(resource)) {
            return Optional.empty();
        }
        List<ConfigRecord> edits = change.records().stream()
                .flatMap(record -> record.message() instanceof ConfigRecord edit ? Stream.of(edit) : Stream.empty())
                .filter(edit -> DeletionRules.dependOn(edit.name()))
                .toList();
        if (edits.isEmpty()) {
            return Optional.empty();
        }
        ImageBuilder builder = new ImageBuilder(admitted);
        edits.forEach(builder::apply);
        return Optional.of(builder.image());
    }

    private static boolean isOfBrokers(ConfigResource resource) {
        return resource.type() == ConfigResource.Type.BROKER;
    }

    /** A restore sets the retention when it opens its topic. No retention applies before that. */
    private boolean isProtected(ConfigResource resource) {
        Map<String, String> own = input.image().configs().of(resource);
        return resource.type() == ConfigResource.Type.TOPIC
                && Boolean.parseBoolean(own.getOrDefault(OttlaConfigKeys.DELETION_PROTECTION, "")
                        .strip())
                && TopicMirror.of(own).filter(TopicMirror::isUnfinishedRestore).isEmpty();
    }

    private Optional<String> refusalOfOwn(String topic, ClusterImage changed) {
        if (defaults.isEmpty()) {
            defaults = defaultsUpTo(admitted);
        }
        return deletesMore(topic, defaults, changed)
                ? Optional.of(
                        topic + " is protected from deletion, and would keep fewer records. To go on, first " + LIFT)
                : Optional.empty();
    }

    private Optional<String> refusalOfDefaults(ClusterImage changed) {
        List<Defaults> changedDefaults = defaultsUpTo(changed);
        List<String> topics = input.image().configs().byResource().keySet().stream()
                .filter(this::isProtected)
                .map(ConfigResource::name)
                .filter(topic -> deletesMore(topic, changedDefaults, changed))
                .toList();
        String others = topics.size() > 1 ? " Protected topics with this default: " + topics.size() + "." : "";
        return topics.stream()
                .findFirst()
                .map(topic -> topic + " is protected from deletion, and would keep fewer records by this default."
                        + " To go on, first set its present value on the topic itself, or " + LIFT + others);
    }

    private boolean deletesMore(String topic, List<Defaults> ofBrokers, ClusterImage changed) {
        Map<String, String> before = input.image().configs().ofTopic(topic);
        Map<String, String> after = changed.configs().ofTopic(topic);
        return ofBrokers.stream()
                .anyMatch(each ->
                        each.after().with(after).deleteMoreThan(each.before().with(before)));
    }

    /** Each broker counts, since a replica may move to it. */
    private List<Defaults> defaultsUpTo(ClusterImage changed) {
        var brokers = input.image().nodes().allBrokers();
        Stream<Integer> ids = brokers.isEmpty()
                ? Stream.of(input.rules().nodeId())
                : brokers.stream().map(BrokerRegistration::id);
        return ids.map(id -> new Defaults(defaultsAt(id, input.image()), defaultsAt(id, changed)))
                .distinct()
                .toList();
    }

    /** This controller's file stands in for that of a broker which does not tell its own, such as one of Kafka. */
    private DeletionRules defaultsAt(int brokerId, ClusterImage image) {
        ConfigRules rules = input.rules().configs();
        return DeletionRules.of(Optional.ofNullable(image.nodes().broker(brokerId))
                .flatMap(DefaultsFeature::in)
                .map(file -> file.at(image, brokerId).topicValues(Map.of()).texts())
                .orElseGet(() -> DeletionRules.KEYS_WITH_DEFAULTS.stream()
                        .collect(Collectors.toMap(
                                key -> key, key -> rules.effectiveTopicValue(key, Map.of(), brokerId, image)))));
    }
}
