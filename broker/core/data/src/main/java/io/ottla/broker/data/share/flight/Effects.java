package io.ottla.broker.data.share.flight;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;

/**
 * The work that a {@link SharePartition} leaves to its driver.
 *
 * @param write its result goes to {@link SharePartition#written}
 * @param deadLetters they go to {@link SharePartition#deadLettersWritten} when they are done
 * @param <W> the driver's name for a request that waits
 */
public record Effects<W>(Optional<StateWrite> write, List<Answer<W>> answers, List<DeadLetters.Range> deadLetters) {

    /** @param message null after a success */
    public record Answer<W>(W waiter, ErrorCode error, String message) {}
}
