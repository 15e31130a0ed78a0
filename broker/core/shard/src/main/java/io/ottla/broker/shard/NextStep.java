package io.ottla.broker.shard;

import java.util.function.Consumer;

/** A message that continues a request on a shard. */
public record NextStep(Consumer<ShardTurn> step, Consumer<Throwable> onFailure) implements ShardMessage {
    @Override
    public void deliver(ShardTurn turn) {
        step.accept(turn);
    }

    @Override
    public void failed(Throwable cause) {
        onFailure.accept(cause);
    }
}
