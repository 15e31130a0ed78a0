package io.ottla.broker.node;

import io.ottla.broker.api.transaction.ProducerIdBlocks;
import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.AllocateProducerIds;
import io.ottla.controller.decide.ApiError;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Gets blocks of producer ids from the active controller.
 *
 * @param controller returns null while this node starts. Call {@link #allocate} only after the start
 * @param brokerEpoch this broker's epoch in its cluster
 */
record ControllerProducerIds(Supplier<BrokerCommands> controller, int nodeId, LongSupplier brokerEpoch)
        implements ProducerIdBlocks {
    @Override
    public void allocate(Consumer<Optional<Block>> answer) {
        AllocateProducerIds command = new AllocateProducerIds(nodeId, brokerEpoch.getAsLong());
        controller.get().allocateProducerIds(command, new CommandReply<>() {
            @Override
            public void done(AllocateProducerIds.Block block) {
                answer.accept(Optional.of(new Block(block.first(), block.count())));
            }

            @Override
            public void refused(ApiError error) {
                answer.accept(Optional.empty());
            }
        });
    }
}
