package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.RightsCheck;
import io.ottla.broker.coordinator.group.part.TopicRights;
import io.ottla.broker.coordinator.group.streams.state.StreamsEvent;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroup;
import io.ottla.broker.coordinator.group.streams.topology.TopicPlan;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.controller.decide.CreateTopics.NewTopic;
import java.util.List;

/** Tells a member why its group has no tasks, and has missing internal topics created. */
record TopicObstacles(Situation situation, HeartbeatAnswer answer, Draft draft) {
    /** The time after which a member asks again while topics are being created. */
    private static final int CREATION_POLL_MS = 200;

    private static final int TOPICS_SHOWN = 3;

    /** @param mayCreate tells if the member has the right to create a topic */
    void handle(TopicRights mayCreate) {
        switch (situation.plan()) {
            case TopicPlan.SourcesMissing missing ->
                answer.add(
                        StreamsStatus.MISSING_SOURCE_TOPICS,
                        "Source topics " + some(missing.topics()) + " are missing.");
            case TopicPlan.WrongPartitions wrong ->
                answer.add(StreamsStatus.INCORRECTLY_PARTITIONED_TOPICS, wrong.reason());
            case TopicPlan.InternalsMissing missing -> {
                List<String> names =
                        missing.topics().stream().map(NewTopic::name).toList();
                List<String> forbidden = mayCreate.elsewhere().isPresent()
                        ? List.of()
                        : names.stream().filter(mayCreate.negate()).toList();
                String cause = forbidden.isEmpty()
                        ? create(missing.topics(), mayCreate)
                        : "; Unauthorized to CREATE on topics " + some(forbidden) + ".";
                answer.add(
                        StreamsStatus.MISSING_INTERNAL_TOPICS, "Internal topics are missing: " + some(names) + cause);
            }
            case TopicPlan.Ready ready -> {}
            case TopicPlan.Unsound unsound -> {
                // Such a heartbeat is refused.
            }
        }
    }

    /** Asks the controller once in a heartbeat interval. Returns the text for the failures of the last attempt. */
    private String create(List<NewTopic> topics, TopicRights mayCreate) {
        StreamsGroup group = situation.group();
        long sinceAskedMs = Math.abs(draft.nowMs() - group.creationAskedAtMs());
        if (situation.isPlanNew()
                || sinceAskedMs >= situation.settings().timing().heartbeatIntervalMs()) {
            draft.happens(new StreamsEvent.CreationAsked(group.groupId(), draft.nowMs()));
            CreateInternalTopics creation = CreateInternalTopics.firstOf(group.groupId(), topics);
            draft.ask(mayCreate
                    .elsewhere()
                    .<Effect>map(threads -> new RightsCheck(threads, () -> creation.checkedBy(mayCreate)))
                    .orElse(creation));
        }
        if (situation.isPlanNew() || group.creationFailures().isEmpty()) {
            answer.expectNewsIn(CREATION_POLL_MS);
            return "";
        }
        return "; Creation failed: " + some(group.creationFailures(), "more") + ".";
    }

    private static String some(List<String> topics) {
        return some(topics, "additional topics");
    }

    /** @param rest the words after the number of topics that are left out */
    private static String some(List<String> topics, String rest) {
        int more = topics.size() - TOPICS_SHOWN;
        return more <= 0
                ? String.join(", ", topics)
                : String.join(", ", topics.subList(0, TOPICS_SHOWN)) + " and " + more + " " + rest;
    }
}
