package io.ottla.broker.data.share.flight;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.StateBatch;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredChangesTest extends OnSharePartition {
    @Test
    void aChosenStartIsStoredBeforeTheFirstDelivery() {
        log.append(10);
        partition = SharePartition.resume(new ShareState(3, 6, List.of()), 8, USUAL, nowMs);
        partition.storeStart();
        assertThat(partition.takeEffects().write()).contains(new StateWrite(3, 8, 6, 0, List.of()));
        assertThat(fetch("a")).isEmpty();
        partition.written(ErrorCode.NONE, null, nowMs);
        assertThat(fetch("a")).isEqualTo("6-9#1");
    }

    @Test
    void changesDuringAWriteShareTheNextOne() {
        log.append(10);
        fetch("a");
        send("a", range(0, 1, ACCEPT));
        assertThat(partition.takeEffects().write()).isPresent();
        send("a", range(2, 3, ACCEPT));
        send("a", range(7, 9, ACCEPT));
        assertThat(settle()).isEmpty();
        partition.written(ErrorCode.NONE, null, nowMs);
        Effects<String> effects = partition.takeEffects();
        assertThat(effects.answers()).hasSize(1);
        assertThat(effects.write())
                .contains(new StateWrite(0, 0, 4, 3, List.of(new StateBatch(7, 9, (byte) 2, (short) 1))));
    }

    @Test
    void aFailedWriteHoldsBackDeliveriesAndLettersUntilItIsRepeated() {
        log.append(2);
        fetch("a");
        send("a", range(0, 1, REJECT, RELEASE));
        assertThat(partition.takeEffects().deadLetters()).isEmpty();
        partition.written(ErrorCode.COORDINATOR_NOT_AVAILABLE, "away", nowMs);
        assertThat(settle()).containsExactly(new Effects.Answer<>("a", ErrorCode.COORDINATOR_NOT_AVAILABLE, "away"));
        assertThat(fetch("b")).isEmpty();
        assertThat(letters).isEmpty();
        pass(StateWrites.RETRY_MS);
        assertThat(fetch("b")).isEqualTo("1-1#2");
        assertThat(letters).hasSize(1);
    }
}
