package io.ottla.broker.api.topic;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DeleteTopicsRequest;
import io.ottla.wire.message.DeleteTopicsRequest.DeleteTopicState;
import io.ottla.wire.message.DeleteTopicsResponse;
import io.ottla.wire.message.DeleteTopicsResponse.DeletableTopicResult;
import java.util.ArrayList;
import java.util.List;

/** Splits a request's topics into those that the client may delete and those that it may not. */
record DeletableTopics(Access access, TopicsImage topics) {

    /** @param ofRequest an error of the whole request, which comes before a missing right; or {@code NONE} */
    Permit<DeleteTopicsRequest, DeleteTopicsResponse> permit(DeleteTopicsRequest request, ErrorCode ofRequest) {
        List<DeletableTopicResult> refused = new ArrayList<>();
        // An invalid entry, such as a repeated name, passes here. The handler refuses it for every client alike.
        DeleteTopicsHandler.Targets targets = DeleteTopicsHandler.Targets.of(request);
        List<String> names = new ArrayList<>();
        for (String name : request.topicNames()) {
            ErrorCode error = targets.isValid(name) ? errorOf(name) : ErrorCode.NONE;
            if (error == ErrorCode.NONE) {
                names.add(name);
            } else {
                refused.add(refusal(name, Uuid.ZERO, error));
            }
        }
        boolean hasGroups =
                access.standing().filter(own -> !own.asker().groups().isEmpty()).isPresent();
        List<DeleteTopicState> states = new ArrayList<>();
        for (DeleteTopicState topic : request.topics()) {
            String name = nameOf(topic);
            ErrorCode error = targets.isValid(topic) && name != null ? errorOf(name) : ErrorCode.NONE;
            if (name == null && hasGroups && targets.isValid(topic)) {
                // The controller may know the id already, and may ignore the denials of groups.
                refused.add(refusal(null, topic.topicId(), ErrorCode.UNKNOWN_TOPIC_ID));
            } else if (error == ErrorCode.NONE) {
                states.add(topic);
            } else {
                // A client that may not describe a topic must not learn the topic's name from the id.
                boolean isHidden = topic.name() == null && !access.sees(Operation.DESCRIBE, ResourceKind.TOPIC, name);
                refused.add(refusal(isHidden ? null : name, topic.topicId(), error));
            }
        }
        if (refused.isEmpty()) {
            return Permit.whole();
        }
        return Permit.unless(
                ofRequest,
                () -> new Permit.Partial<>(request.topicNames(names).topics(states), response -> {
                    refused.addAll(response.responses());
                    return response.responses(refused);
                }));
    }

    /** The name of a topic; null for an id that does not exist. */
    private String nameOf(DeleteTopicState topic) {
        if (topic.name() != null) {
            return topic.name();
        }
        TopicImage found = topics.topic(topic.topicId());
        return found == null ? null : found.name();
    }

    /**
     * The reason why the client may not delete a topic; {@code NONE} if it may. A client without the right to describe
     * the topic does not learn whether the topic exists.
     */
    private ErrorCode errorOf(String name) {
        if (!access.may(Operation.DESCRIBE, ResourceKind.TOPIC, name)) {
            return ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        }
        if (access.may(Operation.DELETE, ResourceKind.TOPIC, name)) {
            return ErrorCode.NONE;
        }
        return topics.topic(name) == null ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    private static DeletableTopicResult refusal(String name, Uuid id, ErrorCode error) {
        return new DeletableTopicResult().name(name).topicId(id).errorCode(error.code());
    }
}
