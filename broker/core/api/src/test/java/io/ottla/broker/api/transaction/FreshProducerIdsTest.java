package io.ottla.broker.api.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.shard.FullInbox;
import io.ottla.broker.shard.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link FreshProducerIds} calls each callback that waits for a producer id, even if another callback
 * throws or the shard's inbox is full.
 */
class FreshProducerIdsTest {
    private final Shard shard = new Shard(0, 1_024);
    private final List<Consumer<Optional<ProducerIdBlocks.Block>>> asked = new ArrayList<>();
    private final FreshProducerIds ids = new FreshProducerIds(shard, asked::add);
    private final List<OptionalLong> answers = new ArrayList<>();

    @Test
    void callbacksAfterAFailedOneGetTheirIds() {
        answerWith(Optional.of(new ProducerIdBlocks.Block(3_000, 1_000)));

        assertThat(answers).containsExactly(OptionalLong.of(3_001));
    }

    @Test
    void callbacksAfterAFailedOneLearnThatThereAreNoIds() {
        answerWith(Optional.empty());

        assertThat(answers).containsExactly(OptionalLong.empty());
    }

    @Test
    void aFullInboxMeansThatThereAreNoIds() {
        FullInbox.fill(shard);

        ids.next(answers::add);

        assertThat(answers).containsExactly(OptionalLong.empty());
    }

    private void answerWith(Optional<ProducerIdBlocks.Block> block) {
        ids.next(id -> {
            throw new IllegalStateException("as asked");
        });
        ids.next(answers::add);
        shard.turn(0);
        asked.getFirst().accept(block);
        shard.turn(0);
    }
}
