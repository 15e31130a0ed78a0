package io.ottla.broker.net.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.budget.Sender;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SharedLimitTest {
    private static final Sender GREEDY = Sender.ofUser("User:greedy");
    private static final Sender OTHER = Sender.ofUser("User:other");

    private final SharedLimit limit = new SharedLimit(100, 20);
    private final List<Claim> granted = new ArrayList<>();

    @Test
    void aSenderThatIsAloneGetsTheWholeLimit() {
        assertThat(limit.take(GREEDY, 60)).isPresent();
        assertThat(limit.take(GREEDY, 40)).isPresent();

        assertThat(limit.take(GREEDY, 1)).isEmpty();
        assertThat(limit.largestHolder()).contains(GREEDY);
    }

    @Test
    void othersGetHalfOfWhatIsLeftOfTheReserve() {
        hold(GREEDY, 100);

        assertThat(limit.take(OTHER, 11)).isEmpty();
        assertThat(limit.take(OTHER, 10)).isPresent();
        assertThat(limit.take(OTHER, 1)).isEmpty();
        assertThat(limit.take(Sender.ofUser("User:third"), 5)).isPresent();
    }

    @Test
    void theClientIdsOfOneAddressLeaveAPartOfTheReserve() {
        hold(GREEDY, 100);
        List<Claim> held = new ArrayList<>();
        for (int id = 0; id < 20; id++) {
            limit.take(Sender.withoutLogin("10.0.0.7", "admin-" + id), 1).ifPresent(held::add);
        }

        assertThat(limit.take(OTHER, 2)).isPresent();
        held.forEach(Claim::close);
        assertThat(limit.take(Sender.withoutLogin("10.0.0.7", "admin-0"), 9)).isPresent();
    }

    @Test
    void theSenderThatHoldsLeastIsServedFirst() {
        Claim first = hold(GREEDY, 50);
        hold(GREEDY, 50);
        await(GREEDY, 50);
        Claim late = await(OTHER, 50);

        first.close();

        assertThat(granted).containsExactly(late);
    }

    @Test
    void aNewcomerWaitsOnlyForTheClaimThatIsHeld() {
        Claim running = hold(GREEDY, 100);
        await(GREEDY, 100);
        Claim late = await(OTHER, 100);

        running.close();

        assertThat(granted).containsExactly(late);
    }

    @Test
    void newClientIdsGiveAnAddressNoFurtherTurns() {
        Claim first = hold(Sender.withoutLogin("10.0.0.1", "adminclient-0"), 100);
        for (int id = 1; id < 10; id++) {
            await(Sender.withoutLogin("10.0.0.1", "adminclient-" + id), 100);
        }
        Claim late = await(Sender.withoutLogin("10.0.0.2", "adminclient-0"), 100);

        first.close();

        assertThat(granted).containsExactly(late);
    }

    @Test
    void smallClaimsDoNotKeepALargeOneFromTheLimit() {
        Claim first = hold(GREEDY, 30);
        Claim large = await(OTHER, 90);

        assertThat(limit.take(GREEDY, 30)).isEmpty();
        assertThat(first.keepsOthersWaiting()).isTrue();
        first.close();

        assertThat(granted).containsExactly(large);
        assertThat(large.keepsOthersWaiting()).isFalse();
    }

    @Test
    void aClaimAboveTheLimitIsGrantedAlone() {
        Claim first = hold(OTHER, 1);
        Claim huge = await(GREEDY, 500);
        assertThat(granted).isEmpty();

        first.close();

        assertThat(granted).containsExactly(huge);
    }

    @Test
    void aWithdrawnClaimLetsTheNextOneIn() {
        hold(GREEDY, 50);
        Claim large = await(OTHER, 90);
        Claim small = await(OTHER, 40);

        assertThat(large.withdraw()).isTrue();

        assertThat(granted).containsExactly(small);
        assertThat(small.withdraw()).isFalse();
        assertThat(limit.isAwaited()).isFalse();
    }

    @Test
    void aClaimIsGivenBackOnlyOnce() {
        Claim twice = hold(GREEDY, 50);
        hold(GREEDY, 50);

        twice.close();
        twice.close();

        assertThat(limit.take(GREEDY, 51)).isEmpty();
    }

    @Test
    @Timeout(60)
    void threadsThatClaimAndWithdrawAtOnceLoseNothing() throws InterruptedException {
        int claims = 20_000;
        AtomicLong held = new AtomicLong();
        AtomicLong heldMost = new AtomicLong();
        CountDownLatch ended = new CountDownLatch(claims);
        Random random = new Random(1);
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (int count = 0; count < claims; count++) {
                Sender sender = Sender.withoutLogin("10.0.0." + random.nextInt(3), "id-" + random.nextInt(3));
                int amount = 1 + random.nextInt(40);
                boolean withdraws = random.nextBoolean();
                threads.execute(() -> {
                    Claim claim = limit.await(sender, amount, given -> {
                        heldMost.accumulateAndGet(held.addAndGet(amount), Math::max);
                        threads.execute(() -> {
                            held.addAndGet(-amount);
                            given.close();
                            ended.countDown();
                        });
                    });
                    if (withdraws && claim.withdraw()) {
                        ended.countDown();
                    }
                });
            }
            ended.await();
        }

        assertThat(heldMost.get()).isBetween(60L, 120L);
        assertThat(limit.isAwaited()).isFalse();
        assertThat(limit.largestHolder()).isEmpty();
        assertThat(limit.take(GREEDY, 100)).isPresent();
    }

    private Claim hold(Sender sender, long amount) {
        return limit.take(sender, amount).orElseThrow();
    }

    private Claim await(Sender sender, long amount) {
        return limit.await(sender, amount, granted::add);
    }
}
