package io.ottla.broker.coordinator.regex;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.budget.Sender;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that costly searches neither starve others nor pile up. Work is counted in the names that were read. */
class RegexQueueTest {
    /** Counts as nearly the largest expression, but is quick to match. */
    private static final String COSTLY = "x{1000}y{400}";

    private static final List<String> FEW = List.of("orders", "payments");

    private final RegexThread thread = new RegexThread();

    private SearchOutcome submit(String client, String groupId, Collection<String> names, String... regexes) {
        SearchOutcome outcome = new SearchOutcome();
        var sender = new Sender("host", client);
        thread.queue.submit(new RegexSearch(sender, Optional.of(groupId), List.of(regexes), names), outcome);
        return outcome;
    }

    private void workUntilFound(SearchOutcome outcome) {
        while (!outcome.isFound()) {
            assertThat(thread.work()).as("the search goes on").isTrue();
        }
    }

    @Test
    void aSearchOfManyTurnsFindsAllNames() {
        CountedNames names = new CountedNames("t", 1_000);
        String costly = COSTLY + "|t.*99";
        SearchOutcome outcome = submit("a", "g", names, costly, "(", "t1");
        thread.finish();

        assertThat(outcome.found.get(costly).names()).hasSize(10).contains("t99", "t999");
        assertThat(outcome.found.get("(").isValid()).isFalse();
        assertThat(outcome.found.get("t1").names()).containsExactly("t1");
        assertThat(names.reads()).isEqualTo(2_000);
    }

    @Test
    void aCostlySearchLetsAnotherGroupOfItsClientPass() {
        CountedNames names = new CountedNames("service", 3_000);
        submit("a", "costly", names, COSTLY);
        SearchOutcome cheap = submit("a", "cheap", FEW, "ord.*");
        workUntilFound(cheap);

        assertThat(cheap.found.get("ord.*").names()).containsExactly("orders");
        assertThat(names.reads()).isLessThan(50);
    }

    @Test
    void aClientWithManyGroupsGetsOneTurnOfEachRound() {
        CountedNames names = new CountedNames("service", 3_000);
        IntStream.range(0, 50).forEach(i -> submit("a", "costly" + i, names, COSTLY));
        workUntilFound(submit("b", "cheap", FEW, "ord.*"));

        assertThat(names.reads()).isLessThan(50);
    }

    @Test
    void aClientThatOverrunsItsTurnSitsOut() {
        CountedNames longNames = new CountedNames("n".repeat(30_000), 100);
        submit("a", "long", longNames, COSTLY);
        workUntilFound(submit("b", "short", new CountedNames("service", 500), COSTLY));

        assertThat(longNames.reads()).isEqualTo(1);
    }

    @Test
    void moreSearchesThanCompiledExpressionsAllEnd() {
        List<SearchOutcome> all = IntStream.range(0, 12)
                .mapToObj(i -> submit("c" + i, "g" + i, new CountedNames("service", 40), COSTLY + i))
                .toList();
        thread.finish();

        assertThat(all).allMatch(SearchOutcome::isFound);
    }

    @Test
    void aGroupThatAsksAgainIsSearchedOnce() {
        CountedNames names = new CountedNames("service", 300);
        SearchOutcome first = submit("a", "g", names, COSTLY);
        for (int i = 0; i < 1_000 && !first.isFound(); i++) {
            assertThat(thread.work()).isTrue();
            if (!first.isFound()) {
                submit("b", "g", names, COSTLY, "more" + i);
            }
        }

        assertThat(first.isFound()).isTrue();
        assertThat(names.reads()).isEqualTo(300);
    }

    @Test
    void aSearchEndsWhenItsGroupWantsOnlyOtherExpressions() {
        CountedNames names = new CountedNames("service", 3_000);
        SearchOutcome former = submit("a", "g", names, COSTLY);
        SearchOutcome next = submit("a", "g", FEW, "ord.*");
        thread.finish();

        assertThat(former.isDropped).isTrue();
        assertThat(next.isFound()).isTrue();
        assertThat(names.reads()).isLessThan(50);
    }

    @Test
    void aClientThatNeverStopsLosesOnlyItsOwnSearches() {
        CountedNames names = new CountedNames("service", 3_000);
        List<SearchOutcome> flood = new ArrayList<>();
        IntStream.range(0, 2_000).forEach(i -> flood.add(submit("a", "g" + i, names, COSTLY)));
        workUntilFound(submit("b", "other", new CountedNames("t", 20_000), "t1"));

        assertThat(flood.stream().filter(outcome -> !outcome.isDropped).count()).isBetween(50L, 100L);
        assertThat(flood.getFirst().isDropped).isFalse();
    }

    @Test
    void aFloodUnderManyClientIdsLeavesRoomForCheapSearches() {
        CountedNames names = new CountedNames("service", 3_000);
        List<SearchOutcome> flood = new ArrayList<>();
        IntStream.range(0, 2_000).forEach(i -> flood.add(submit("c" + i, "g" + i, names, COSTLY)));
        workUntilFound(submit("b", "other", names, "service1"));

        assertThat(flood.stream().filter(outcome -> !outcome.isDropped).count()).isLessThan(100);
    }

    @Test
    void aListenerThatThrowsStopsNoOtherSearch() {
        SearchOutcome broken = new SearchOutcome();
        thread.queue.submit(RegexSearch.of(new Sender("host", "a"), "a", FEW), new RegexSearch.Listener() {
            @Override
            public void found(Map<String, RegexSearch.Found> byRegex) {
                throw new IllegalStateException("thrown by the test");
            }

            @Override
            public void dropped() {
                broken.dropped();
            }
        });
        workUntilFound(submit("b", "g", FEW, "ord.*"));

        assertThat(broken.isDropped).isTrue();
    }

    @Test
    void aSearchAfterTheStopThrowsNothingAtItsShard() {
        RegexQueue stopped = new RegexQueue(task -> {
            throw new RejectedExecutionException();
        });
        SearchOutcome outcome = new SearchOutcome();
        stopped.submit(RegexSearch.of(new Sender("host", "a"), "a", FEW), outcome);

        assertThat(outcome.isFound()).isFalse();
    }
}
