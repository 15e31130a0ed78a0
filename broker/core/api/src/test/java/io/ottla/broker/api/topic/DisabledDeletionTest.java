package io.ottla.broker.api.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DeleteTopicsRequest;
import io.ottla.wire.message.DeleteTopicsResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests DeleteTopics with {@code delete.topic.enable=false}. */
class DisabledDeletionTest {
    private final BrokerConfigs configs = BrokerConfigs.of(Map.of());
    private final DecidingController controller = new DecidingController(configs);
    private final DeleteTopicsHandler handler =
            new DeleteTopicsHandler(controller, new MutationQuotas(configs, StateBudget.unlimited()), false);

    @ParameterizedTest
    @CsvSource({"2, INVALID_REQUEST", "3, TOPIC_DELETION_DISABLED"})
    void theTopicStaysAndTheClientGetsAnErrorThatItKnows(int version, ErrorCode error) {
        controller.addTopic("kept");
        var request = new DeleteTopicsRequest().topicNames(List.of("kept")).timeoutMs(1_000);

        DeleteTopicsResponse response = Calls.call(handler, version, request, DeleteTopicsResponse::read);

        assertThat(response.responses().getFirst().errorCode()).isEqualTo(error.code());
        assertThat(controller.image().topics().topic("kept")).isNotNull();
    }

    @ParameterizedTest
    @CsvSource({"kept, 0", "denied, 1000", "denied, 0"})
    void theSettingIsCheckedBeforeTheTimeoutAndTheRights(String topic, int timeoutMs) {
        GivenRights rights = new GivenRights();
        rights.deny("denied");
        rights.deny("kafka-cluster");
        var request = new DeleteTopicsRequest().topicNames(List.of(topic)).timeoutMs(timeoutMs);

        DeleteTopicsResponse response =
                Calls.call(handler, Calls.context(5, rights), request, DeleteTopicsResponse::read);

        assertThat(response.responses().getFirst().errorCode()).isEqualTo(ErrorCode.TOPIC_DELETION_DISABLED.code());
    }
}
