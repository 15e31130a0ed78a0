package io.ottla.broker.observe.console.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.observe.console.share.Copies.Copy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CopiesTest {
    private static final long MIB = 1 << 20;

    /** Has room for 128 MiB. */
    private final Copies copies = new Copies(512 * MIB);

    private static Copy fill(Copy copy, long mib) throws Exception {
        return copy.gather(() -> copy.list(() -> copy, list -> mib * MIB));
    }

    private Copy refused(long mib) {
        Copy copy = copies.newCopy();
        assertThatThrownBy(() -> fill(copy, mib)).isInstanceOf(Copies.NoRoomException.class);
        copy.drop();
        return copy;
    }

    @Test
    void copiesFitUpToAQuarterOfTheHeapAndAreRenewedInTheirRoom() throws Exception {
        Copy first = fill(copies.newCopy(), 64);
        fill(copies.newCopy(), 64);

        refused(3);
        fill(first, 64);
        fill(first, 61);
        fill(copies.newCopy(), 3);
    }

    @Test
    void aCopyThatIsAloneOrSmallAlwaysFits() throws Exception {
        Copy huge = fill(copies.newCopy(), 1_000);
        fill(copies.newCopy(), 2);

        assertThat(fill(huge, 2_000).givesWay()).isFalse();
    }

    @Test
    void onlyALargeCopyTakesTheSurveyWithIt() throws Exception {
        List<String> forgotten = new ArrayList<>();

        fill(copies.newCopy(() -> forgotten.add("small")), 1).drop();
        fill(copies.newCopy(() -> forgotten.add("large")), 3).drop();

        assertThat(forgotten).containsExactly("large");
    }

    @Test
    void largeCopiesTakeTurns() throws Exception {
        Copy holder = fill(copies.newCopy(), 100);
        Copy small = fill(copies.newCopy(), 1);
        Copy late = refused(100);
        var turn = new FutureTask<>(() -> {
            late.awaitTurn();
            return fill(late, 100);
        });
        Thread.ofPlatform().daemon().start(turn);
        while (!holder.givesWay()) {
            Thread.onSpinWait();
        }

        assertThat(late.isWaiting()).isTrue();
        assertThat(small.givesWay()).isFalse();
        refused(3);
        holder.drop();
        turn.get();
        fill(copies.newCopy(), 28);
        refused(3);
    }
}
