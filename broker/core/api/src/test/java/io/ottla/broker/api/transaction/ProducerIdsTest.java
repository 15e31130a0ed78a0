package io.ottla.broker.api.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.transaction.ProducerIdBlocks.Block;
import io.ottla.broker.api.transaction.ProducerIds.Grant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that producer ids are given out from blocks, which the controller assigns to the broker. */
class ProducerIdsTest {
    private final ProducerIds<String> ids = new ProducerIds<>();

    @Test
    void theFirstProducersWaitForABlockAndGetIdsInTheirOrder() {
        ids.want("a");
        ids.want("b");
        assertThat(ids.grants()).isEmpty();
        assertThat(ids.takeRequest()).isTrue();
        assertThat(ids.takeRequest()).as("one request at a time").isFalse();

        ids.allotted(new Block(5_000, 1_000));

        assertThat(ids.grants()).containsExactly(new Grant<>("a", 5_000L), new Grant<>("b", 5_001L));
        assertThat(ids.takeRequest()).isFalse();
    }

    @Test
    void theNextBlockIsRequestedWhileThereAreIdsLeft() {
        take(new Block(0, 100), 89);
        assertThat(ids.takeRequest()).isFalse();

        ids.want("the ninetieth");
        assertThat(ids.grants()).hasSize(1);
        assertThat(ids.takeRequest()).isTrue();
        ids.allotted(new Block(700, 100));

        for (int i = 90; i < 100; i++) {
            ids.want("more");
        }
        ids.want("first of the next block");
        List<Grant<String>> grants = ids.grants();
        assertThat(grants).hasSize(11);
        assertThat(grants.get(9).producerId()).isEqualTo(99);
        assertThat(grants.get(10).producerId()).isEqualTo(700);
    }

    @Test
    void aRefusalEndsTheWaitAndTheNextProducerRequestsABlockAgain() {
        ids.want("a");
        assertThat(ids.takeRequest()).isTrue();

        assertThat(ids.refused()).containsExactly("a");

        ids.want("b");
        assertThat(ids.takeRequest()).isTrue();
        ids.allotted(new Block(0, 10));
        assertThat(ids.grants()).containsExactly(new Grant<>("b", 0L));
    }

    @Test
    void blocksBelowAMirrorsJumpAreDropped() {
        take(new Block(0, 100), 95);
        assertThat(ids.takeRequest()).isTrue();

        ids.skipTo(5_000);
        ids.want("a");
        ids.allotted(new Block(700, 100));

        assertThat(ids.grants()).isEmpty();
        assertThat(ids.takeRequest()).isTrue();
        ids.allotted(new Block(6_000, 100));
        assertThat(ids.grants()).containsExactly(new Grant<>("a", 6_000L));
    }

    private void take(Block block, int count) {
        ids.takeRequest();
        ids.allotted(block);
        for (int i = 0; i < count; i++) {
            ids.want("earlier");
        }
        assertThat(ids.grants()).hasSize(count);
    }
}
