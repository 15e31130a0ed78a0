package io.ottla.storage.budget;

import static io.ottla.storage.budget.StateKind.GROUPS;
import static io.ottla.storage.budget.StateKind.PRODUCERS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a budget admits below its limit, and past it. */
class StateBudgetTest {
    private static final long LIMIT = 32 << 20;
    private static final long RESERVE = 1 << 20;
    private static final long THING = 1024;

    private final List<StateKind> refused = new ArrayList<>();
    private final StateBudget budget = new StateBudget(LIMIT, refused::add);
    private final Account groups = budget.open(GROUPS);
    private final Account producers = budget.open(PRODUCERS);

    private static void fill(Account account) {
        while (account.admitsNew(THING)) {
            account.set(account.bytes() + THING);
        }
    }

    @Test
    void theKindThatFillsTheBudgetStopsAtTheLimit() {
        fill(groups);

        assertThat(budget.usedBytes()).isEqualTo(LIMIT);
        assertThat(refused).containsExactly(GROUPS);
        assertThat(groups.refusal()).contains("groups", "32 MiB", StateBudget.KEY, "OTTLA_HEAP");
    }

    @Test
    void inheritedStateRaisesTheLimitByHalfAtMostWhileItStays() {
        groups.setInherited(LIMIT);
        assertThat(budget.limitBytes()).isEqualTo(LIMIT * 3 / 2);

        groups.set(THING);
        groups.set(LIMIT);
        assertThat(budget.limitBytes()).isEqualTo(LIMIT + THING);
    }

    @Test
    void aRequestThatIsTooLargeAloneIsNotToldToDeleteAnything() {
        assertThat(groups.admitsNew(2 * LIMIT)).isFalse();

        assertThat(groups.refusal())
                .contains("this request needs more", StateBudget.KEY)
                .doesNotContain("Delete");
    }

    @Test
    void anotherKindKeepsHalfOfItsReserveForNewThings() {
        fill(groups);
        fill(producers);

        assertThat(producers.bytes()).isEqualTo(RESERVE / 2);
    }

    @Test
    void aKindThatWasLargeBeforeTheLimitHasItsReserveToo() {
        producers.set(LIMIT / 4);
        fill(groups);
        fill(producers);

        assertThat(producers.bytes()).isEqualTo(LIMIT / 4 + RESERVE / 2);
    }

    @Test
    void smallThingsStillGrowWhenLargeOnesHaveStopped() {
        fill(groups);
        long large = RESERVE;
        while (groups.admitsGrowth(large, THING)) {
            large += THING;
            groups.set(groups.bytes() + THING);
        }

        assertThat(large).isGreaterThan(RESERVE);
        assertThat(groups.admitsGrowth(10 * THING, THING)).isTrue();
    }

    @Test
    void allKindsTogetherStayWithinTheLimitAndTheReserves() {
        for (StateKind kind : StateKind.values()) {
            Account account = budget.open(kind);
            fill(account);
            while (account.admitsGrowth(0, THING)) {
                account.set(account.bytes() + THING);
            }
        }

        assertThat(budget.usedBytes()).isBetween(LIMIT, LIMIT + StateKind.values().length * RESERVE);
    }

    @Test
    void storedStateOverTheLimitLeavesTheReserves() {
        groups.setStored(2 * LIMIT);

        assertThat(groups.admitsNew(THING)).isFalse();
        assertThat(groups.admitsGrowth(10 * THING, THING)).isTrue();
        assertThat(producers.admitsNew(THING)).isTrue();
    }

    @Test
    void freedStateMakesRoomAndRestoresTheReserves() {
        fill(groups);
        fill(producers);
        groups.set(0);
        fill(groups);

        assertThat(budget.usedBytes()).isEqualTo(LIMIT);
        assertThat(producers.admitsNew(THING)).isTrue();
    }

    @Test
    void whatTakesNoMoreIsAlwaysAdmitted() {
        groups.set(2 * LIMIT);

        assertThat(groups.admitsGrowth(LIMIT, 0)).isTrue();
        assertThat(groups.admitsNew(-THING)).isTrue();
    }
}
