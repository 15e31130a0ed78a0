package io.ottla.controller.decide;

import io.ottla.controller.configdef.Fork;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules for changes to a {@link TopicMirror}, and the records of its reversal and promotion. */
final class MirrorChanges {
    private MirrorChanges() {}

    /** A mirror needs an origin, and so the right to alter the cluster: it reads with the brokers' login at the source. */
    static Optional<ApiError> refusalOfNew(CreateTopics.NewTopic topic, Optional<RestoreTopic.Origin> origin) {
        boolean isValid = origin.isPresent()
                && !topic.name().startsWith("__")
                && TopicMirror.of(topic.configs())
                        // The records in the bin have this cluster's own producer ids.
                        .filter(mirror ->
                                mirror.source().isBin() || origin.get().nextProducerId() >= TopicMirror.PRODUCER_ID_MIN)
                        .filter(mirror -> !mirror.isPromoted()
                                && mirror.source().firstEpoch() == origin.get().leaderEpoch())
                        .isPresent();
        return isValid
                ? Optional.empty()
                : invalid("Only 'ottla mirror start' creates a topic with the keys ottla.mirror.*.");
    }

    static Optional<ApiError> refusal(
            String name, Map<String, String> before, Map<String, String> after, ClusterImage image) {
        Optional<TopicMirror> was = TopicMirror.of(before);
        Optional<TopicMirror> is = TopicMirror.of(after);
        var reversal = new ReversalRules(image.topics().topic(name), image);
        if (reversingTo(is).isPresent() && !reversingTo(is).equals(reversingTo(was))) {
            return reversal.refusalOfStart(was, is.get());
        }
        if (was.isEmpty()) {
            return invalid(
                    "An existing topic cannot become a mirror. Delete it, and 'ottla mirror start' copies it anew.");
        }
        if (!after.containsKey(OttlaConfigKeys.MIRROR_SOURCE)) {
            boolean hasOthers = after.keySet().stream().anyMatch(key -> key.startsWith(OttlaConfigKeys.OF_MIRRORS));
            return was.get().isPromoted() && !hasOthers
                    ? Optional.empty()
                    : invalid(
                            "The keys ottla.mirror.* can be deleted only together, and after 'ottla mirror promote'.");
        }
        if (is.isEmpty() || !is.get().source().equals(was.get().source())) {
            return invalid(OttlaConfigKeys.MIRROR_SOURCE + " cannot change, and " + OttlaConfigKeys.MIRROR_STATE
                    + " must be copying, promoting or promoted.");
        }
        return was.get().isPromoted() && !is.get().isPromoted()
                ? invalid("The topic is promoted, and cannot be a mirror again. Its clients may have written to it.")
                : reversal.refusalOfChange(was.get(), is.get());
    }

    private static Optional<TopicMirror.Source> reversingTo(Optional<TopicMirror> keys) {
        return keys.filter(TopicMirror::isReversing).map(TopicMirror::source);
    }

    /**
     * The records that an allowed change needs beside those of its keys. The end of a reversal and a promotion move each
     * partition to another era, so that its log shows where the copied records begin and end.
     */
    static List<VersionedRecord> records(
            String name, Map<String, String> before, Map<String, String> after, DecisionInput input) {
        Optional<TopicMirror> was = TopicMirror.of(before);
        Optional<TopicMirror> is = TopicMirror.of(after);
        if (is.isEmpty() || was.map(TopicMirror::state).equals(is.map(TopicMirror::state))) {
            return List.of();
        }
        TopicMirror.Source source = is.get().source();
        return switch (is.get().state()) {
            // A leader that answers in the new epoch takes no more records.
            case REVERSING -> newEpochs(name, 0, input);
            case COPYING -> was.orElseThrow().isReversing() ? newEpochs(name, source.firstEpoch(), input) : List.of();
            case PROMOTING -> List.of();
            case PROMOTED -> promotion(name, was.orElseThrow(), input);
        };
    }

    private static List<VersionedRecord> promotion(String name, TopicMirror was, DecisionInput input) {
        List<VersionedRecord> records =
                new ArrayList<>(newEpochs(name, was.source().promotedEpoch(), input));
        if (was.isReversing()) {
            var forks = new ConfigRecord()
                    .resourceType(ConfigResource.Type.TOPIC.id())
                    .resourceName(name)
                    .name(OttlaConfigKeys.MIRROR_FORKS)
                    .value(Fork.UNKNOWN);
            records.add(new VersionedRecord(forks, 0));
        }
        return records;
    }

    /** Replaces the partitions, since a record of a change could only add 1 to the epoch. */
    private static List<VersionedRecord> newEpochs(String name, int epochMin, DecisionInput input) {
        TopicImage topic = input.image().topics().topic(name);
        List<VersionedRecord> records = new ArrayList<>();
        topic.partitions().forEach((id, partition) -> {
            PartitionRecord moved = partition
                    .toRecord(topic.id(), id, input.version())
                    .leaderEpoch(Math.max(epochMin, partition.leaderEpoch() + 1))
                    .partitionEpoch(partition.partitionEpoch() + 1);
            records.add(new VersionedRecord(moved, input.version().partitionRecordVersion()));
        });
        return records;
    }

    /** A mirror has the partitions of its source until its promotion, or keys would go to other partitions. */
    static Optional<ApiError> refusalOfGrowth(Map<String, String> configs, boolean followsSource) {
        boolean isReadOnly =
                TopicMirror.of(configs).filter(mirror -> !mirror.isPromoted()).isPresent();
        if (isReadOnly == followsSource) {
            return Optional.empty();
        }
        return Optional.of(new ApiError(
                ErrorCode.POLICY_VIOLATION,
                isReadOnly
                        ? "The topic is a mirror. Add the partitions at its source."
                        : "The topic follows no source."));
    }

    static Optional<ApiError> invalid(String message) {
        return Optional.of(new ApiError(ErrorCode.INVALID_CONFIG, message));
    }
}
