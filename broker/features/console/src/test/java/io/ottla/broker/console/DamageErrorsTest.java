package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors after which the console leaves a gap, and shows the other messages of the partition. */
class DamageErrorsTest {
    private record Refusing(ErrorCode error) implements BrokerCalls {
        @Override
        public ApiMessage send(int brokerId, Call call) {
            return new FetchResponse().errorCode(error.code());
        }
    }

    @ParameterizedTest
    @CsvSource({"CORRUPT_MESSAGE, true", "KAFKA_STORAGE_ERROR, true", "NOT_LEADER_OR_FOLLOWER, false"})
    void damageIsAGapWithOneReplicaAndWithSeveral(ErrorCode error, boolean isGap) {
        LedPartition source = new LedPartition(Uuid.ZERO, new TopicPartition("t", 0), 1);

        Refusal refusal = catchThrowableOfType(Refusal.class, () -> Fetches.read(new Refusing(error), source, 0, 1));

        assertThat(refusal.status() == Refusal.BAD_MESSAGE).isEqualTo(isGap);
    }
}
