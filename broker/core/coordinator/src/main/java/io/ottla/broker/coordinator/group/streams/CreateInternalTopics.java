package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.TopicCreator;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.TopicRights;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.runtime.EffectOrigin;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.CreateTopics.NewTopic;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The effect that creates repartition and changelog topics for a streams group. */
public record CreateInternalTopics(String groupId, List<NewTopic> topics) implements Effect {
    /** Takes as many topics as the controller creates at once, but at least one. Later heartbeats ask for the rest. */
    static CreateInternalTopics firstOf(String groupId, List<NewTopic> missing) {
        List<NewTopic> first = new ArrayList<>();
        long partitions = 0;
        for (NewTopic topic : missing) {
            partitions += topic.partitions();
            if (first.isEmpty() || partitions <= CreateTopics.PARTITIONS_MAX) {
                first.add(topic);
            }
        }
        return new CreateInternalTopics(groupId, first);
    }

    /** Asks for the right to each topic, and returns the outcome for the coordinator. */
    StreamsCommand checkedBy(TopicRights mayCreate) {
        List<String> failures = topics.stream()
                .map(NewTopic::name)
                .filter(mayCreate.negate())
                .map(name -> name + " (Unauthorized to CREATE)")
                .toList();
        return failures.isEmpty()
                ? new StreamsCommand.CreationAllowed(this)
                : new StreamsCommand.CreationResult(groupId, failures);
    }

    public void carryOut(TopicCreator creator, EffectOrigin<GroupCommand> origin) {
        creator.create(new CreateTopics(topics, false), new CommandReply<>() {
            @Override
            public void done(List<CreateTopics.Outcome> outcomes) {
                List<String> failures = new ArrayList<>();
                for (CreateTopics.Outcome outcome : outcomes) {
                    if (outcome instanceof CreateTopics.Failed failed
                            && failed.error().code() != ErrorCode.TOPIC_ALREADY_EXISTS) {
                        failures.add(failure(failed.name(), failed.error()));
                    }
                }
                origin.tell(new StreamsCommand.CreationResult(groupId, failures));
            }

            @Override
            public void refused(ApiError error) {
                origin.tell(new StreamsCommand.CreationResult(
                        groupId,
                        topics.stream()
                                .map(topic -> failure(topic.name(), error))
                                .toList()));
            }
        });
    }

    private static String failure(String topic, ApiError error) {
        return topic + " ("
                + Objects.requireNonNullElse(error.message(), error.code().text()) + ")";
    }
}
