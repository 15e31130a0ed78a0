package io.ottla.broker.coordinator.share.message;

import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;

/** The part of a response that is about one partition. */
public record PartitionAnswer<T>(Uuid topicId, int partition, StateAnswer<T> answer) {

    /** Reads the fields of a response. After an error, the value is dropped. */
    static <T> PartitionAnswer<T> of(Uuid topicId, int partition, short errorCode, String message, T value) {
        ErrorCode error = ErrorCode.forCode(errorCode);
        return new PartitionAnswer<>(
                topicId,
                partition,
                error == ErrorCode.NONE ? StateAnswer.of(value) : StateAnswer.failed(error, message));
    }
}
