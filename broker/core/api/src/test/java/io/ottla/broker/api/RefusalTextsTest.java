package io.ottla.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.quorum.DescribeQuorumHandler;
import io.ottla.broker.api.security.DescribeUserScramCredentialsHandler;
import io.ottla.broker.api.topic.ListPartitionReassignmentsHandler;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeQuorumRequest;
import io.ottla.wire.message.DescribeUserScramCredentialsRequest;
import io.ottla.wire.message.ListPartitionReassignmentsRequest;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests error responses that give no details. The error message must be null, not empty. Clients then show the usual
 * text for the error code.
 */
class RefusalTextsTest {
    private static final ErrorCode ERROR = ErrorCode.REQUEST_TIMED_OUT;

    @Test
    void aRefusalWithoutDetailsHasANullMessage() {
        assertThat(new ListPartitionReassignmentsHandler(() -> null)
                        .failure(null, new ListPartitionReassignmentsRequest(), ERROR)
                        .orElseThrow()
                        .errorMessage())
                .isNull();
        assertThat(new DescribeQuorumHandler(() -> null, id -> Optional.empty())
                        .failure(null, new DescribeQuorumRequest(), ERROR)
                        .orElseThrow()
                        .errorMessage())
                .isNull();
        assertThat(new DescribeUserScramCredentialsHandler(() -> null)
                        .failure(null, new DescribeUserScramCredentialsRequest(), ERROR)
                        .orElseThrow()
                        .errorMessage())
                .isNull();
    }
}
