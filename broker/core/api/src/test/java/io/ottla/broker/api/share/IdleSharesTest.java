package io.ottla.broker.api.share;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A broker remembers the figures of share partitions without workers, within a limit on their heap. */
class IdleSharesTest {
    private static final int GROUPS = 40;

    private final SimulatedQueue queue = new SimulatedQueue();

    private void visit(String prefix) {
        for (int group = 0; group < GROUPS; group++) {
            String groupId = prefix + group;
            queue.worker(0).fetch(request -> request.groupId(groupId)).disconnect();
        }
    }

    @Test
    void allGroupsWithShortIdsAreRemembered() {
        visit("g");

        assertThat(queue.figures()).hasSize(GROUPS);
    }

    @Test
    void fewerGroupsWithLongIdsAreRemembered() {
        visit("g".repeat(30_000));

        assertThat(queue.figures()).hasSizeBetween(1, GROUPS / 2);
    }
}
