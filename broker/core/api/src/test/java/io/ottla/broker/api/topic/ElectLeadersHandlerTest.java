package io.ottla.broker.api.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.decide.ApiError;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ElectLeadersRequest;
import io.ottla.wire.message.ElectLeadersRequest.TopicPartitions;
import io.ottla.wire.message.ElectLeadersResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the answers of ElectLeaders when the controller refuses the whole request. */
class ElectLeadersHandlerTest {
    private final DecidingController controller = new DecidingController(BrokerConfigs.of(Map.of()));

    /** @param ofRequest the error of the whole response. Version 0 has no field for it */
    @ParameterizedTest
    @CsvSource({"0, NONE", "1, NOT_CONTROLLER", "2, NOT_CONTROLLER"})
    void eachPartitionHasTheErrorOfTheRequest(int version, ErrorCode ofRequest) {
        controller.refuseAll(new ApiError(ErrorCode.NOT_CONTROLLER, null));
        ElectLeadersRequest request = new ElectLeadersRequest()
                .topicPartitions(List.of(new TopicPartitions().topic("a").partitions(List.of(0, 1))));

        ElectLeadersResponse response =
                Calls.call(new ElectLeadersHandler(controller), version, request, ElectLeadersResponse::read);

        assertThat(response.errorCode()).isEqualTo(ofRequest.code());
        assertThat(response.replicaElectionResults().getFirst().partitionResult())
                .extracting(result -> ErrorCode.forCode(result.errorCode()))
                .containsExactly(ErrorCode.NOT_CONTROLLER, ErrorCode.NOT_CONTROLLER);
    }
}
