package io.ottla.broker.control.link;

import io.ottla.broker.net.dispatch.ForwardingResponder;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.CreateTopicsResponse.CreatableTopicResult;
import java.util.List;
import java.util.function.Predicate;

/**
 * Holds back the outcome of a creation until this node knows the topics, as a single node always does. The active
 * controller replies a moment before the other nodes read the topics from the metadata log. Some clients, such as
 * KafkaJS, fail if the next Metadata response lacks a new topic. Any thread may call this class.
 *
 * @param isKnown tells if this node's image has the topic with a given name
 */
record NewTopicWait(PeerLoop loop, Predicate<String> isKnown) {
    private static final int CHECK_MS = 5;

    /** The wait must end: this node may be far behind the metadata log, or the topic may be deleted again. */
    private static final int WAIT_MAX_MS = 2_000;

    /** For a creation by the broker itself, as at a topic's first use. */
    CommandReply<List<CreateTopics.Outcome>> before(
            CreateTopics command, CommandReply<List<CreateTopics.Outcome>> reply) {
        return command.validateOnly() ? reply : new HeldReply(this, reply);
    }

    /** For a client's request. */
    Responder<CreateTopicsResponse> before(CreateTopicsRequest request, Responder<CreateTopicsResponse> client) {
        return request.validateOnly() ? client : new HeldResponse(this, client);
    }

    private void whenKnown(List<String> topics, Runnable then) {
        whenKnown(topics, loop.steadyMs() + WAIT_MAX_MS, then);
    }

    private void whenKnown(List<String> topics, long deadlineMs, Runnable then) {
        if (topics.stream().allMatch(isKnown) || loop.steadyMs() >= deadlineMs) {
            then.run();
        } else {
            loop.after(CHECK_MS, () -> whenKnown(topics, deadlineMs, then));
        }
    }

    /** Another client may have created the topic a moment ago, through another node. */
    private static boolean exists(ErrorCode outcome) {
        return outcome == ErrorCode.NONE || outcome == ErrorCode.TOPIC_ALREADY_EXISTS;
    }

    private record HeldReply(NewTopicWait topics, CommandReply<List<CreateTopics.Outcome>> reply)
            implements CommandReply<List<CreateTopics.Outcome>> {
        @Override
        public void done(List<CreateTopics.Outcome> outcomes) {
            List<String> names = outcomes.stream()
                    .filter(outcome -> !(outcome instanceof CreateTopics.Failed failed)
                            || exists(failed.error().code()))
                    .map(CreateTopics.Outcome::name)
                    .toList();
            topics.whenKnown(names, () -> reply.done(outcomes));
        }

        @Override
        public void refused(ApiError error) {
            reply.refused(error);
        }
    }

    private record HeldResponse(NewTopicWait topics, Responder<CreateTopicsResponse> client)
            implements ForwardingResponder<CreateTopicsResponse> {
        @Override
        public void send(CreateTopicsResponse response) {
            sendThrottled(response, 0);
        }

        @Override
        public void sendThrottled(CreateTopicsResponse response, int throttleTimeMs) {
            List<String> names = response.topics().stream()
                    .filter(topic -> exists(ErrorCode.forCode(topic.errorCode())))
                    .map(CreatableTopicResult::name)
                    .toList();
            topics.whenKnown(names, () -> client.sendThrottled(response, throttleTimeMs));
        }
    }
}
