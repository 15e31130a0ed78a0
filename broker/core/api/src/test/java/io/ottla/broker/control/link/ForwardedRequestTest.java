package io.ottla.broker.control.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.api.topic.DeleteTopicsHandler;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.decide.ApiError;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DeleteTopicsRequest;
import io.ottla.wire.message.DeleteTopicsRequest.DeleteTopicState;
import io.ottla.wire.message.DeleteTopicsResponse;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests a client's request that waits until this node itself is the active controller. */
class ForwardedRequestTest {
    private static final int VERSION = 6;
    private static final ActiveNode THIS_NODE = new ActiveNode(1, 1, Optional.empty());

    private final DecidingController controller = new DecidingController(BrokerConfigs.of(Map.of()));
    private final GivenRights rights = new GivenRights();
    private final Answered<DeleteTopicsResponse> answer = new Answered<>(VERSION);
    private int failures;

    private final ControllerRequest.Attempt attempt = new ControllerRequest.Attempt() {
        @Override
        public void answered(Runnable tellCaller) {
            tellCaller.run();
        }

        @Override
        public void failed() {
            failures++;
        }
    };

    private ForwardedRequest<DeleteTopicsRequest, DeleteTopicsResponse> deletionOf(String... topics) {
        DeleteTopicsRequest request = new DeleteTopicsRequest()
                .topics(Stream.of(topics)
                        .map(topic -> new DeleteTopicState().name(topic))
                        .toList())
                .timeoutMs(1_000);
        return new ForwardedRequest<>(
                null,
                new DeleteTopicsHandler(
                        controller, new MutationQuotas(BrokerConfigs.of(Map.of()), StateBudget.unlimited()), true),
                Calls.context(VERSION, rights),
                request,
                answer);
    }

    /**
     * The client loses its right to one of two topics. The first attempt fails. The answer to the second attempt must
     * still name this topic, with an error.
     */
    @Test
    void aRightThatIsLostDuringTheWaitNoLongerCounts() {
        controller.addTopic("kept");
        controller.addTopic("deleted");
        ForwardedRequest<DeleteTopicsRequest, DeleteTopicsResponse> waiting = deletionOf("kept", "deleted");
        rights.deny(ResourceKind.CLUSTER_NAME);
        rights.deny("kept");

        controller.refuseAll(new ApiError(ErrorCode.NOT_CONTROLLER, null));
        waiting.send(THIS_NODE, 1_000, attempt);
        assertThat(failures).isEqualTo(1);
        assertThat(answer.isAnswered()).isFalse();

        controller.refuseAll(null);
        waiting.send(THIS_NODE, 1_000, attempt);
        assertThat(answer.response().responses())
                .extracting(topic -> topic.name() + " " + ErrorCode.forCode(topic.errorCode()))
                .containsExactlyInAnyOrder("kept TOPIC_AUTHORIZATION_FAILED", "deleted NONE");
        assertThat(controller.image().topics().topic("kept")).isNotNull();
    }
}
