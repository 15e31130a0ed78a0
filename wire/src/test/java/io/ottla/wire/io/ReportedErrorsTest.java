package io.ottla.wire.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.message.AddPartitionsToTxnResponse;
import io.ottla.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import io.ottla.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.CreateTopicsResponse.CreatableTopicResult;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which error codes the generated responses report. */
class ReportedErrorsTest {
    @Test
    void aResponseReportsItsOwnCodeAndThoseOfItsParts() {
        AddPartitionsToTxnTopicResult topic = new AddPartitionsToTxnTopicResult()
                .resultsByPartition(List.of(
                        new AddPartitionsToTxnPartitionResult().partitionErrorCode((short) 2),
                        new AddPartitionsToTxnPartitionResult().partitionErrorCode((short) 3)));
        ApiMessage response =
                new AddPartitionsToTxnResponse().errorCode((short) 1).resultsByTopicV3AndBelow(List.of(topic));
        assertThat(codes(response)).containsExactly(1, 2, 3);
    }

    @Test
    void aCreatedTopicWithHiddenConfigsHasNoError() {
        CreatableTopicResult topic = new CreatableTopicResult().topicConfigErrorCode((short) 29);
        assertThat(codes(new CreateTopicsResponse().topics(List.of(topic)))).containsExactly(0);
    }

    private static List<Integer> codes(ApiMessage response) {
        List<Integer> codes = new ArrayList<>();
        response.reportErrors(code -> codes.add((int) code));
        return codes;
    }
}
