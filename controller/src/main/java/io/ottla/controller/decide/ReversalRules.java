package io.ottla.controller.decide;

import io.ottla.controller.configdef.BoundedPattern;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.remote.Era;
import io.ottla.wire.api.ErrorCode;
import java.util.Optional;

/** The rules for a topic's way into the state {@code reversing}, and out of it. */
record ReversalRules(TopicImage topic, ClusterImage image) {

    Optional<ApiError> refusalOfStart(Optional<TopicMirror> was, TopicMirror is) {
        if (was.filter(mirror -> !mirror.isPromoted()).isPresent()) {
            return Optional.of(new ApiError(ErrorCode.TOPIC_ALREADY_EXISTS, "The topic is a mirror already."));
        }
        int firstEpoch = is.source().firstEpoch();
        boolean isValid = isChosenFrom(is.source())
                && is.forks().isEmpty()
                && is.stopped().isEmpty()
                && firstEpoch == Era.startOf(firstEpoch)
                && firstEpoch <= RestoreTopic.LEADER_EPOCH_MAX
                && topic.partitions().values().stream()
                        .allMatch(each -> is.source().isOfOwnPast(each.leaderEpoch()));
        return isValid
                ? Optional.empty()
                : MirrorChanges.invalid("Only 'ottla mirror reverse' makes an existing topic a mirror.");
    }

    /** A mirror reads with the brokers' login, so the right to alter the topic is too little. The choice needs that for the cluster. */
    private boolean isChosenFrom(TopicMirror.Source source) {
        String pattern = image.configs().ofCluster().get(OttlaConfigKeys.OF_MIRRORS + source.name() + ".topics");
        try {
            return pattern != null
                    && !topic.name().startsWith("__")
                    && BoundedPattern.of(pattern).test(topic.name());
        } catch (BoundedPattern.Unusable unusable) {
            return false;
        }
    }

    /** Replicas cut their logs by the forks. So these are set once, together with the end of the reversal. */
    Optional<ApiError> refusalOfChange(TopicMirror was, TopicMirror is) {
        if (was.isReversing() && !is.isReversing() && !is.isPromoted()) {
            return is.state() == TopicMirror.State.COPYING
                            && is.forks().size() == topic.partitions().size()
                    ? Optional.empty()
                    : MirrorChanges.invalid(
                            "The topic is being reversed. Wait for that, or keep it as it is by 'ottla mirror promote --now'.");
        }
        return is.forks().isEmpty() || is.forks().equals(was.forks())
                ? Optional.empty()
                : MirrorChanges.invalid(OttlaConfigKeys.MIRROR_FORKS + " can only be deleted.");
    }
}
