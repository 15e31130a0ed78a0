package io.ottla.broker.observe.console.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.net.LogLines;
import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.observe.console.request.Weight;
import io.ottla.broker.observe.console.share.Shares.Claim;
import io.ottla.storage.budget.Sender;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how units are divided among senders. */
@Timeout(120)
class SharesTest {
    private static final Sender ANN = Sender.ofUser("User:ann");
    private static final Sender BOB = Sender.ofUser("User:bob");
    private static final Sender CAT = Sender.withoutLogin("10.0.0.7", "");

    private final Shares shares = new Shares(80, "turns");

    private List<Claim> claims(Sender sender, int count) {
        return Stream.generate(() -> shares.claim(sender, 1)).limit(count).toList();
    }

    private static long granted(List<Claim> claims) {
        return claims.stream().filter(Claim::isGranted).count();
    }

    @Test
    void aSenderWhoIsAloneGetsTheTotal() {
        assertThat(granted(claims(ANN, 200))).isEqualTo(80);
    }

    @Test
    void aSearchDoesNotWaitForTheSlowPagesOfAnotherSender() {
        claims(ANN, 200);

        assertThat(shares.claim(BOB, Weight.SEARCH.units()).isGranted()).isTrue();
    }

    @Test
    void anotherSenderGetsTheReserveAtOnceAndThenAnEqualPart() {
        List<Claim> ofAnn = claims(ANN, 200);
        List<Claim> ofBob = claims(BOB, 200);
        assertThat(granted(ofBob)).isEqualTo(20);

        ofAnn.subList(0, 60).forEach(Claim::close);

        assertThat(granted(ofAnn) - 60).isEqualTo(40);
        assertThat(granted(ofBob)).isEqualTo(40);
    }

    @Test
    void smallClaimsDoNotStarveTheLargeOneOfAnotherSender() {
        List<Claim> ofAnn = claims(ANN, 200);
        Claim large = shares.claim(BOB, 41);
        assertThat(shares.claim(CAT, 1).isGranted()).isTrue();

        ofAnn.subList(0, 42).forEach(Claim::close);

        assertThat(large.isGranted()).isTrue();
        assertThat(granted(ofAnn)).isEqualTo(80);
    }

    @Test
    void aSmallClaimPassesALargeOneOfTheSameSender() {
        claims(ANN, 50);

        assertThat(shares.claim(ANN, 41).isGranted()).isFalse();
        assertThat(shares.claim(ANN, 1).isGranted()).isTrue();
    }

    @Test
    void sendersTakeTurnsAtOneUnit() {
        Shares one = new Shares(1, "search");
        List<Claim> all = Stream.of(ANN, ANN, ANN, BOB, BOB, CAT)
                .map(sender -> one.claim(sender, 1))
                .toList();

        for (int next : new int[] {0, 3, 5, 1, 4, 2}) {
            assertThat(all.get(next).isGranted()).as("claim " + next).isTrue();
            all.get(next).close();
        }
    }

    @Test
    void aRefusalNamesTheLimitAndOnlyTheLogTheLargestHolder() throws Refusal {
        claims(ANN, 80);
        shares.take(BOB, 20, 0);
        try (LogLines log = new LogLines(Shares.class.getName())) {
            for (int attempt = 0; attempt < 3; attempt++) {
                assertThatThrownBy(() -> shares.take(BOB, 1, 0))
                        .hasMessageContaining("80 turns")
                        .hasMessageNotContaining("ann");
            }

            assertThat(log.lines()).singleElement().asString().contains("User:ann holds most: 80");
        }
    }

    @Test
    void noUnitIsLostAmongThreadsThatGiveUp() {
        IntStream.range(0, 3_000).parallel().forEach(index -> {
            Claim claim = shares.claim(List.of(ANN, BOB, CAT).get(index % 3), 1 + index % 70);
            claim.close();
            claim.close();
        });

        assertThat(granted(claims(ANN, 81))).isEqualTo(80);
    }
}
