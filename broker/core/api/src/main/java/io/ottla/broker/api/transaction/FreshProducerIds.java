package io.ottla.broker.api.transaction;

import io.ottla.broker.coordinator.transaction.ProducerIdSource;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardOverloadedException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives out producer ids from the blocks that the controller assigns to this broker. Called from any thread. */
public final class FreshProducerIds implements ProducerIdSource {
    private static final Logger LOG = LoggerFactory.getLogger(FreshProducerIds.class);

    private final Shard owner;
    private final ProducerIdBlocks blocks;
    private final ProducerIds<Consumer<OptionalLong>> ids = new ProducerIds<>();

    /**
     * @param owner the shard that gives out the ids, and passes them to the callbacks of {@link #next}. If its inbox is
     *     full, {@code next} itself calls the callback, without an id
     */
    public FreshProducerIds(Shard owner, ProducerIdBlocks blocks) {
        this.owner = owner;
        this.blocks = blocks;
    }

    @Override
    public void next(Consumer<OptionalLong> answer) {
        try {
            owner.send(turn -> {
                ids.want(answer);
                serve();
            });
        } catch (ShardOverloadedException full) {
            answer.accept(OptionalLong.empty());
        }
    }

    /** Drops the blocks below {@code id}, which the controller has left behind. */
    public void skipTo(long id) {
        owner.sendEvenIfFull(turn -> ids.skipTo(id));
    }

    /** Called on the owner's thread. */
    private void serve() {
        for (ProducerIds.Grant<Consumer<OptionalLong>> grant : ids.grants()) {
            tell(grant.to(), OptionalLong.of(grant.producerId()));
        }
        if (ids.takeRequest()) {
            blocks.allocate(block -> owner.sendEvenIfFull(turn -> arrived(block)));
        }
    }

    /** If a receiver fails, the next receivers still get their answers. */
    private static void tell(Consumer<OptionalLong> receiver, OptionalLong id) {
        try {
            receiver.accept(id);
        } catch (RuntimeException e) {
            LOG.error("The receiver of a producer id has failed; its client gets no response", e);
        }
    }

    private void arrived(Optional<ProducerIdBlocks.Block> block) {
        if (block.isPresent()) {
            ids.allotted(block.get());
            serve();
        } else {
            ids.refused().forEach(waiting -> tell(waiting, OptionalLong.empty()));
        }
    }
}
