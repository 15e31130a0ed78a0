package io.ottla.broker.coordinator.group.part;

import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.runtime.EffectOrigin;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The effect that asks for {@link TopicRights} outside the coordinator's shard.
 *
 * @param check asks, and returns the command that carries the answers. It must not read the coordinator's state
 */
public record RightsCheck(Executor threads, Supplier<GroupCommand> check) implements Effect {
    public void carryOut(EffectOrigin<GroupCommand> origin) {
        threads.execute(() -> origin.tell(check.get()));
    }
}
