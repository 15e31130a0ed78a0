package io.ottla.storage.budget;

import static io.ottla.storage.budget.StateKind.GROUPS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client that has spent the budget is named and refused, and other clients go on. */
class SharesOfSendersTest {
    private static final long LIMIT = 4 << 20;
    private static final long RESERVE = LIMIT / 32;
    private static final long THING = 1024;
    private static final Sender ALICE = Sender.ofUser("User:alice");
    private static final Sender BOB = Sender.ofUser("User:bob");

    private final StateBudget budget = new StateBudget(LIMIT, kind -> {});
    private final Account groups = budget.open(GROUPS);
    private final Stakes stakes = new Stakes(groups);
    private int made;

    private static Sender client(String id) {
        return Sender.withoutLogin("10.0.0.7", id);
    }

    /** Asks for a thing to grow from its size, or for a new one. */
    private boolean add(Sender sender, String name, long sizeBytes) {
        groups.chargeTo(() -> sender);
        boolean isAdmitted = groups.admits(sizeBytes, THING);
        if (isAdmitted) {
            stakes.resize(name, sizeBytes + THING, THING);
            groups.set(groups.bytes() + THING);
        }
        groups.endCharging();
        return isAdmitted;
    }

    private void shrink(String name, long nowBytes) {
        stakes.resize(name, nowBytes, 0);
        groups.set(groups.bytes() - THING);
    }

    /** Returns the bytes that were admitted before the first refusal. */
    private long flood(IntFunction<Sender> senders) {
        long before = groups.bytes();
        while (add(senders.apply(made), "group " + made, 0)) {
            made++;
        }
        return groups.bytes() - before;
    }

    private static String letters(int number) {
        return "z"
                + Integer.toString(number)
                        .chars()
                        .mapToObj(digit -> Character.toString(digit + 55))
                        .toList();
    }

    @Test
    void aUserAloneGetsTheWholeLimitAndEachOtherHalfOfTheRest() {
        assertThat(flood(any -> ALICE)).isEqualTo(LIMIT);
        assertThat(flood(any -> BOB)).isEqualTo(RESERVE * 3 / 4);
        assertThat(flood(any -> client("shop"))).isEqualTo(RESERVE * 3 / 8);

        assertThat(flood(any -> ALICE)).isZero();
        assertThat(budget.largestHolding()).contains(new Holding(GROUPS, "User:alice", LIMIT));
        assertThat(groups.refusal()).as("what a refused client reads").doesNotContain("alice");
    }

    @ParameterizedTest
    @CsvSource({
        "shop-1,          shop-2,          client shop-1 at 10.0.0.7",
        "consumer-job-N-N, consumer-app-1, client consumer-job-* at 10.0.0.7",
        "consumer-U-N,    consumer-app-1,  client consumer-* at 10.0.0.7",
        "N,               shop,            client * at 10.0.0.7"
    })
    void anotherClientOfTheSameAddressGoesOn(String flooding, String other, String named) {
        Random random = new Random(1);
        flood(number -> client(flooding.replace("N", Integer.toString(number))
                .replace("U", new UUID(random.nextLong(), random.nextLong()).toString())));

        assertThat(flood(any -> client(other))).isEqualTo(RESERVE * 3 / 4);
        assertThat(budget.largestHolding().map(Holding::holder)).contains(named);
    }

    @Test
    void idsWithoutAPatternLeaveRoomToEarlierClientsAndOtherAddresses() {
        add(client("shop"), "early", 0);
        flood(number -> client(letters(number)));

        assertThat(flood(any -> client("shop"))).isPositive();
        assertThat(flood(any -> Sender.withoutLogin("10.0.0.8", "shop"))).isPositive();
        assertThat(budget.largestHolding().map(Holding::holder)).contains("client * at 10.0.0.7");
    }

    @Test
    void manyClientsOfOneAddressLeaveRoomToOtherAddresses() {
        flood(any -> ALICE);
        for (int client = 0; client < 50; client++) {
            Sender sender = client(letters(client));
            flood(any -> sender);
        }

        assertThat(flood(any -> BOB)).isGreaterThan(RESERVE / 16);
    }

    @Test
    void othersGoOnWhenAFloodHasGrownItsSmallGroupsToo() {
        flood(any -> client("flood"));
        int grown = 0;
        while (add(client("flood"), "group " + grown, THING)) {
            grown++;
        }

        assertThat(add(client("shop"), "new", 0)).isTrue();
        assertThat(add(client("shop"), "new", THING)).isTrue();
    }

    @Test
    void aFloodThatGoesOnAfterARestartGetsLittleAndIsNamedAgain() {
        groups.setStored(LIMIT);
        assertThat(budget.largestHolding()).isEmpty();

        assertThat(flood(any -> ALICE)).isLessThan(RESERVE * 3 / 4);
        assertThat(flood(any -> BOB)).isPositive();
        assertThat(budget.largestHolding().map(Holding::holder)).contains("User:alice");
    }

    @Test
    void stateFarOverTheLimitLeavesNoShares() {
        groups.setStored(LIMIT + 2 * RESERVE);

        assertThat(flood(any -> BOB)).isZero();
    }

    @Test
    void aClientThatComesAndGoesHoldsNothing() {
        flood(any -> ALICE);
        for (int round = 0; round < 10_000; round++) {
            assertThat(add(BOB, "brief", 0)).isTrue();
            shrink("brief", 0);
        }

        assertThat(budget.holders(GROUPS).amountsOf(BOB).bytes()).isZero();
        assertThat(budget.largestHolding()).contains(new Holding(GROUPS, "User:alice", LIMIT));
    }

    @Test
    void deletedStateIsHeldNoMore() {
        flood(any -> ALICE);
        for (int group = 0; group < made / 2; group++) {
            shrink("group " + group, 0);
        }
        assertThat(budget.largestHolding().map(Holding::bytes)).contains(LIMIT / 2);

        stakes.clear();
        assertThat(budget.largestHolding()).isEmpty();
    }

    @Test
    void growthWithoutASenderLeavesTheHoldingAsItWas() {
        add(BOB, "transaction", 0);
        stakes.resize("transaction", 3 * THING, 2 * THING);
        stakes.resize("transaction", THING, 0);

        assertThat(budget.holders(GROUPS).amountsOf(BOB).bytes()).isEqualTo(THING);
    }

    @Test
    void theTableKeepsItsLargestHoldersAmongVeryManySenders() {
        for (int size = 0; size < 100; size++) {
            add(ALICE, "large", size * THING);
        }
        for (int user = 0; user < Holders.HOLDERS_MAX + 100; user++) {
            add(Sender.ofUser("User:" + user), "group " + user, 0);
        }

        assertThat(budget.holders(GROUPS).bytes()).isEqualTo((Holders.HOLDERS_MAX + 99) * THING);
        assertThat(budget.largestHolding()).contains(new Holding(GROUPS, "User:alice", 100 * THING));
    }

    @Test
    void allSharesTogetherStayWithinAQuarterOverTheLimit() {
        flood(any -> ALICE);
        for (StateKind kind : List.of(StateKind.values())) {
            Account account = budget.open(kind);
            account.chargeTo(() -> BOB);
            while (account.admitsGrowth(LIMIT, THING)) {
                account.set(account.bytes() + THING);
            }
        }

        assertThat(budget.usedBytes()).isBetween(LIMIT + RESERVE, LIMIT * 5 / 4);
    }
}
