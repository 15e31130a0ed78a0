package io.ottla.controller.decide;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.remote.Era;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The rules for the topic of the schema registry. They hold for Confluent's registry too, so no broker needs to serve one.
 *
 * <p>The topic may be deleted. Its successor then begins in the next {@link Era}, which tells the registry that records
 * and clients may have ids that the topic lacks.
 */
public final class SchemasTopic {
    public static final String NAME = "_schemas";

    /** A setting of all brokers, from the topic's deletion to its next creation: its last leader epoch. */
    public static final String DELETED_EPOCH = "ottla.schemas.deleted.epoch";

    /** Leaves eras for restores and mirrors, whose epochs have at most nine digits. */
    private static final int FIRST_EPOCH_MAX = 900_000_000;

    private SchemasTopic() {}

    /** The records that go with the deletion of any topic. */
    static List<VersionedRecord> noteDeletion(TopicImage topic, ClusterImage image) {
        if (!topic.name().equals(NAME)) {
            return List.of();
        }
        int epoch =
                Math.max(topic.partition(0).leaderEpoch(), deletedEpoch(image).orElse(0));
        return List.of(deletedEpochRecord(Integer.toString(epoch)));
    }

    /** Returns the first leader epoch of any topic that is neither restored nor a mirror, and adds the records that go with it. */
    static int begin(String topic, ClusterImage image, List<VersionedRecord> records) {
        Optional<Integer> deleted = topic.equals(NAME) ? deletedEpoch(image) : Optional.empty();
        if (deleted.isEmpty()) {
            return 0;
        }
        records.add(deletedEpochRecord(null));
        return Math.min(Era.startAfter(deleted.get()), FIRST_EPOCH_MAX);
    }

    private static Optional<Integer> deletedEpoch(ClusterImage image) {
        return Optional.ofNullable(image.configs().ofCluster().get(DELETED_EPOCH))
                .filter(text -> text.matches("[0-9]{1,9}"))
                .map(Integer::valueOf);
    }

    private static VersionedRecord deletedEpochRecord(String value) {
        var record = new ConfigRecord()
                .resourceType(ConfigResource.CLUSTER_DEFAULT.type().id())
                .resourceName(ConfigResource.CLUSTER_DEFAULT.name())
                .name(DELETED_EPOCH)
                .value(value);
        return new VersionedRecord(record, 0);
    }

    static Optional<ApiError> refusalOfGrowth(TopicImage topic) {
        return topic.name().equals(NAME) && topic.partitions().size() == 1
                ? refusal(
                        "A schema registry needs " + NAME + " to have one partition, and no partition can be removed.")
                : Optional.empty();
    }

    /** Refuses settings, of the topic or of brokers, with which the topic would begin to delete old records. */
    static Optional<ApiError> refusalOfSettings(
            ConfigResource resource, List<VersionedRecord> records, DecisionInput input) {
        boolean mayMatter =
                resource.type() == ConfigResource.Type.BROKER || resource.equals(ConfigResource.topic(NAME));
        if (!mayMatter || input.image().topics().topic(NAME) == null) {
            return Optional.empty();
        }
        ImageBuilder changed = new ImageBuilder(input.image());
        records.forEach(record -> changed.apply(record.message()));
        ConfigRules rules = input.rules().configs();
        boolean begins = input.image().topics().topic(NAME).partition(0).replicas().toList().stream()
                .anyMatch(broker -> deletes(broker, changed.image(), rules) && !deletes(broker, input.image(), rules));
        return begins
                ? refusal("The topic " + NAME + " would delete old schemas, which records still need."
                        + " It must have cleanup.policy=compact as a setting of its own.")
                : Optional.empty();
    }

    private static boolean deletes(int broker, ClusterImage image, ConfigRules rules) {
        Map<String, String> own = image.configs().ofTopic(NAME);
        UnaryOperator<String> valueOf = key -> rules.effectiveTopicValue(key, own, broker, image);
        return valueOf.apply("cleanup.policy").contains("delete")
                && Stream.of("retention.ms", "retention.bytes")
                        .anyMatch(key -> !valueOf.apply(key).strip().startsWith("-"));
    }

    private static Optional<ApiError> refusal(String message) {
        return Optional.of(new ApiError(ErrorCode.POLICY_VIOLATION, message));
    }
}
