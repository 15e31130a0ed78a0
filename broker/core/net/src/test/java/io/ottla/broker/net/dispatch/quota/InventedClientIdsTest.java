package io.ottla.broker.net.dispatch.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.quota.QuotaLedger.Kind;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClientQuotasImage;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.storage.budget.CacheShare;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A client changes its id with each request, while each client id has a quota of its own. */
class InventedClientIdsTest {
    private static final int LIMIT_BYTES = 1 << 20;
    private static final int IDS = 5_000;
    private static final long START_MS = 1_000_000;
    private static final long LATER_MS = 2_000_000;

    private final StateBudget budget = new StateBudget(LIMIT_BYTES, kind -> {});

    @Test
    void theLedgerStaysInItsShareAndKeepsEarlierClientsAndUsers() {
        CacheShare room = new CacheShare(budget, StateKind.SESSIONS, 0, 10, "Full");
        QuotaLedger ledger = new QuotaLedger(new QuotaWindow(11, 1_000), room);
        Limit early = new Limit(new Holder("u", "early"), 100);
        Limit user = new Limit(new Holder("u", ""), 100);
        ledger.charge(Kind.PRODUCED, early, 1_000, START_MS);
        long ofOne = budget.usedBytes();

        for (int i = 0; i < IDS; i++) {
            ledger.charge(Kind.PRODUCED, new Limit(new Holder("u", "id-" + i), 100), 1, START_MS);
        }
        assertThat(budget.usedBytes()).isBetween(LIMIT_BYTES / 11L, LIMIT_BYTES / 10L);
        assertThat(ledger.size()).isLessThan(IDS / 10);
        assertThat(ledger.charge(Kind.PRODUCED, early, 1_000, START_MS)).isPositive();
        assertThat(ledger.charge(Kind.PRODUCED, user, 1_000, START_MS)).isZero();
        assertThat(ledger.charge(Kind.PRODUCED, user, 1_000, START_MS)).isPositive();

        ledger.charge(Kind.PRODUCED, early, 1, LATER_MS);
        assertThat(budget.usedBytes()).isEqualTo(ofOne);
    }

    @Test
    void theCreditsForMutationsStayInTheirShare() {
        MutationQuotas quotas = new MutationQuotas(BrokerConfigs.of(Map.of()), budget);
        mutate(quotas, "early", START_MS);
        long ofOne = budget.usedBytes();

        for (int i = 0; i < IDS; i++) {
            mutate(quotas, "id-" + i, START_MS);
        }
        assertThat(budget.usedBytes()).isBetween(LIMIT_BYTES / 60L, LIMIT_BYTES / 50L);

        mutate(quotas, "early", LATER_MS);
        assertThat(budget.usedBytes()).isEqualTo(ofOne);
    }

    private static void mutate(MutationQuotas quotas, String clientId, long nowMs) {
        ImageBuilder images = new ImageBuilder(ClusterImage.empty("cluster"));
        var anyClient = new ClientQuotasImage.Entity(
                List.of(new ClientQuotasImage.Part(ClientQuotasImage.Part.CLIENT_ID, Optional.empty())));
        images.apply(ClientQuotasImage.toRecord(anyClient, "controller_mutation_rate", 10));
        var client = new RequestContext(
                Calls.CONNECTION, Principal.ANONYMOUS, (short) 7, 1, clientId, 1, nowMs, Access.UNLIMITED);
        assertThat(quotas.of(client, 6)
                        .allowance(images.image().quotas(), nowMs)
                        .take(1))
                .isTrue();
    }
}
