package io.ottla.broker.console.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.share.Copies.Copy;
import io.ottla.broker.console.share.Copies.NoRoomException;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests the room for the users' copies of the cluster's state, in a heap of 512 MiB. */
class CopiesTest {
    private static final long MIB = 1 << 20;

    private final AtomicLong stateBytes = new AtomicLong();
    private final Copies copies = new Copies(512 * MIB, stateBytes::get);

    private static void gather(Copy copy, long bytes) throws IOException {
        copy.gather(() -> {
            copy.add(bytes);
            return "";
        });
    }

    @Test
    void theRoomShrinksAsTheNodesOwnStateGrows() {
        assertThat(copies.newCopy().roomBytes()).isEqualTo(128 * MIB);
        stateBytes.set(200 * MIB);
        assertThat(copies.newCopy().roomBytes()).isEqualTo(56 * MIB);
        stateBytes.set(300 * MIB);
        assertThat(copies.newCopy().roomBytes()).isEqualTo(32 * MIB);
    }

    @Test
    void aSmallCopyFitsBesideOneThatHasAllRoom() throws IOException {
        gather(copies.newCopy(), 128 * MIB);

        gather(copies.newCopy(), 2 * MIB);

        assertThatThrownBy(() -> gather(copies.newCopy(), 3 * MIB))
                .isInstanceOf(NoRoomException.class)
                .hasMessageContaining("128 MiB");
    }

    @Test
    void aCopyUsesItsRoomAgainAndGivesBackWhatItNoLongerNeeds() throws IOException {
        AtomicInteger forgotten = new AtomicInteger();
        Copy copy = copies.newCopy(forgotten::incrementAndGet);
        gather(copy, 100 * MIB);
        gather(copy, 120 * MIB);
        gather(copy, 28 * MIB);
        assertThat(copies.newCopy().roomBytes()).isEqualTo(100 * MIB);

        copy.drop();

        assertThat(copies.newCopy().roomBytes()).isEqualTo(128 * MIB);
        assertThat(forgotten).hasValue(1);
    }

    @Test
    void theTopicsOfOnlyOneUserMayExceedTheRoom() throws IOException {
        stateBytes.set(230 * MIB);

        copies.newCopy().addTopics(50 * MIB);

        assertThatThrownBy(() -> copies.newCopy().addTopics(50 * MIB)).isInstanceOf(NoRoomException.class);
    }
}
