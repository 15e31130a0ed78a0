package io.ottla.broker.api.log;

import io.ottla.broker.api.log.OffsetLookup.Answer;
import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.RecordSources;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.Moment;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Lets the search in one partition wait for tiered storage, up to a deadline. It travels with the search. */
final class RemoteWait {
    private final int timeoutMs;
    private long deadlineMs;

    /** Completes when the search should go on. Null until it has to wait. */
    private CompletableFuture<Void> change;

    /** @param timeoutMs of the request; without a positive one, the broker's setting counts */
    RemoteWait(int timeoutMs) {
        this.timeoutMs = timeoutMs;
    }

    /** Takes a step of the search, on the partition's shard. */
    Answer answer(OffsetLookup lookup, Partition partition, RecordSources sources, ShardTurn turn) {
        Arrival<Answer> answer = lookup.in(partition, sources);
        if (answer.isReady()) {
            return answer.value();
        }
        if (answer.hasFailed()) {
            return Answer.failed(ErrorCode.KAFKA_STORAGE_ERROR);
        }
        if (change == null) {
            deadlineMs = Moment.later(
                    turn.steadyMs(),
                    timeoutMs > 0 ? timeoutMs : sources.remote().searchTimeoutMs());
        } else if (turn.steadyMs() >= deadlineMs) {
            return Answer.failed(ErrorCode.REQUEST_TIMED_OUT);
        }
        change = new CompletableFuture<>();
        sources.remote().whenChanged(() -> change.complete(null));
        return Answer.goingOn(lookup);
    }

    /** Runs the next step as soon as none of the searches waits. */
    static void afterAll(List<RemoteWait> waits, Runnable step, Consumer<Throwable> onFailure) {
        CompletableFuture<Void> unused = CompletableFuture.allOf(waits.stream()
                        .map(wait -> wait.change)
                        .filter(Objects::nonNull)
                        .toArray(CompletableFuture<?>[]::new))
                .thenRun(step)
                .exceptionally(failure -> {
                    onFailure.accept(failure.getCause());
                    return null;
                });
    }
}
