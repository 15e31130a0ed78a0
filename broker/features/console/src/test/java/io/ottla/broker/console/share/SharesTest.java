package io.ottla.broker.console.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.share.Claim;
import io.ottla.storage.budget.Sender;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how requests wait for their units, and how they are refused. */
@Timeout(120)
class SharesTest {
    private static final Sender ANN = Sender.ofUser("User:ann");
    private static final Sender BOB = Sender.ofUser("User:bob");

    private final Shares shares = new Shares(80, 40, "turns");

    @Test
    void aRequestThatGivesUpLeavesNoClaimBehind() throws Refusal {
        Claim all = shares.take(ANN, 80);

        assertThatThrownBy(() -> shares.await(ANN, 1, 10)).hasMessageContaining("80 turns");
        assertThat(shares.awaitWhileMoving(ANN, 1, 10, 1_000_000)).isEmpty();

        all.close();
        assertThat(shares.take(ANN, 80).isWaiting()).isFalse();
    }

    @Test
    void aRefusalNamesTheLimitAndOnlyTheLogTheLargestHolder() throws Refusal {
        shares.take(ANN, 80);
        shares.take(BOB, 20);
        try (LogLines log = new LogLines(Shares.class.getName())) {
            for (int attempt = 0; attempt < 3; attempt++) {
                assertThatThrownBy(() -> shares.take(BOB, 1))
                        .hasMessageContaining("80 turns")
                        .hasMessageNotContaining("ann");
            }

            assertThat(log.lines()).singleElement().asString().contains("User:ann holds most: 80");
        }
    }
}
