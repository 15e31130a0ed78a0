package io.ottla.broker.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client commits offsets in a transaction, but the log refuses them. Tests the error that the client gets. */
class AppendErrorsTest {
    @ParameterizedTest
    @CsvSource({
        "NOT_COORDINATOR, NOT_COORDINATOR",
        "NOT_LEADER_OR_FOLLOWER, NOT_COORDINATOR",
        "KAFKA_STORAGE_ERROR, COORDINATOR_NOT_AVAILABLE",
        "MESSAGE_TOO_LARGE, INVALID_COMMIT_OFFSET_SIZE",
        "INVALID_PRODUCER_EPOCH, INVALID_PRODUCER_EPOCH"
    })
    void anErrorOfTheLogBecomesOneOfTheCoordinator(ErrorCode ofLog, ErrorCode ofClient) {
        assertThat(AppendErrors.ofTransaction(ofLog)).isEqualTo(ofClient);
    }
}
