package io.ottla.controller.decide.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.decide.TokenRules;
import io.ottla.controller.decide.token.CreateDelegationToken.NewToken;
import io.ottla.controller.image.OctetString;
import io.ottla.controller.image.SecurityImage.DelegationToken;
import io.ottla.controller.image.TokenKey;
import io.ottla.testkit.HmacCount;
import io.ottla.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests who may change a delegation token, and how long it lives. Here a token expires after 100 ms unless it is
 * renewed, and after 1,000 ms in any case. The tests begin at 5,000 ms.
 */
class DelegationTokensTest {
    private static final String OWNER = "User:owner";
    private static final String RENEWER = "User:renewer";
    private static final String REQUESTER = "User:requester";
    private static final TokenRules RULES = new TokenRules(Optional.of(new TokenKey("key")), 1000, 100, 10);

    private final DecidingCluster cluster = DecidingCluster.latest();

    @BeforeEach
    void tokensAreEnabled() {
        cluster.use(RULES);
        cluster.sessions().nowMs = 5000;
    }

    private NewToken create(long lifetimeMs) {
        return cluster.accept(new CreateDelegationToken(OWNER, REQUESTER, List.of(RENEWER), lifetimeMs));
    }

    private static OctetString hmac(NewToken token) {
        return OctetString.copyOf(ByteBuffer.wrap(token.hmac()));
    }

    private Map<String, DelegationToken> stored() {
        return cluster.image().security().tokens();
    }

    @Test
    void aNewTokenIsStoredWithoutItsSecret() {
        NewToken created = create(-1);

        assertThat(stored())
                .isEqualTo(Map.of(
                        created.id(), new DelegationToken(OWNER, REQUESTER, List.of(RENEWER), 5000, 6000, 5100)));
        assertThat(created.hmac())
                .isEqualTo(new TokenKey("key").hmac(created.id()))
                .hasSize(64);
    }

    @Test
    void aTokenLivesNoLongerThanAskedAndNoLongerThanAllowed() {
        assertThat(create(50).token().maxTimestamp()).isEqualTo(5050);
        assertThat(create(50).token().expirationTimestamp()).isEqualTo(5050);
        assertThat(create(Long.MAX_VALUE).token().maxTimestamp()).isEqualTo(6000);
    }

    /**
     * The secret of a token is its HMAC. With many tokens, computing every HMAC for each request would delay other
     * requests.
     */
    @Test
    void aTokenIsFoundWithoutNewHmacs() {
        OctetString hmac = hmac(create(-1));
        OctetString unknown = OctetString.copyOf(ByteBuffer.allocate(64));
        cluster.accept(new RenewDelegationToken(hmac, OWNER, 1));
        create(-1);
        create(-1);
        try (HmacCount count = new HmacCount()) {
            assertThat(cluster.refusalCode(new RenewDelegationToken(unknown, OWNER, 1)))
                    .isEqualTo(ErrorCode.DELEGATION_TOKEN_NOT_FOUND);
            assertThat(count.next()).as("new tokens").isEqualTo(2);

            assertThat(cluster.refusalCode(new RenewDelegationToken(unknown, OWNER, 1)))
                    .isEqualTo(ErrorCode.DELEGATION_TOKEN_NOT_FOUND);
            cluster.accept(new RenewDelegationToken(hmac, OWNER, 1));
            assertThat(count.next()).isZero();
        }
    }

    @Test
    void ownerAndRenewersCanRenewATokenUpToTheEndOfItsLife() {
        OctetString hmac = hmac(create(150));
        cluster.sessions().nowMs = 5020;

        assertThat(cluster.accept(new RenewDelegationToken(hmac, OWNER, 7))).isEqualTo(5027);
        assertThat(cluster.accept(new RenewDelegationToken(hmac, RENEWER, -1))).isEqualTo(5120);
        cluster.sessions().nowMs = 5100;
        assertThat(cluster.accept(new RenewDelegationToken(hmac, OWNER, Long.MAX_VALUE)))
                .isEqualTo(5150);
        assertThat(stored().values())
                .extracting(DelegationToken::expirationTimestamp)
                .containsExactly(5150L);
    }

    @Test
    void onlyTheOwnerAndRenewersCanChangeAToken() {
        OctetString hmac = hmac(create(-1));

        for (String other : List.of(REQUESTER, "User:other")) {
            assertThat(cluster.refusalCode(new RenewDelegationToken(hmac, other, 1)))
                    .isEqualTo(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH);
            assertThat(cluster.refusalCode(new ExpireDelegationToken(hmac, other, -1)))
                    .isEqualTo(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH);
        }
    }

    @Test
    void aNegativePeriodRemovesATokenAtOnce() {
        NewToken created = create(-1);

        assertThat(cluster.accept(new ExpireDelegationToken(hmac(created), RENEWER, 30)))
                .isEqualTo(5030);
        assertThat(cluster.accept(new ExpireDelegationToken(hmac(created), OWNER, Long.MAX_VALUE)))
                .isEqualTo(6000);
        assertThat(cluster.accept(new ExpireDelegationToken(hmac(created), OWNER, -1)))
                .isEqualTo(-1);

        assertThat(stored()).isEmpty();
        assertThat(cluster.refusalCode(new ExpireDelegationToken(hmac(created), OWNER, -1)))
                .isEqualTo(ErrorCode.DELEGATION_TOKEN_NOT_FOUND);
    }

    @Test
    void onlyExpiredTokensAreRemovedByTime() {
        NewToken early = create(50);
        NewToken late = create(80);
        cluster.sessions().nowMs = 5060;

        assertThat(cluster.refusalCode(new RenewDelegationToken(hmac(early), OWNER, 1)))
                .isEqualTo(ErrorCode.DELEGATION_TOKEN_EXPIRED);
        assertThat(cluster.accept(new RemoveExpiredTokens(5060))).isEmpty();

        assertThat(stored()).containsOnlyKeys(late.id());
    }

    @Test
    void theRemovalOfManyTokensIsDividedUp() {
        for (int i = 0; i < 1001; i++) {
            create(1);
        }
        cluster.sessions().nowMs = 5060;

        assertThat(cluster.accept(new RemoveExpiredTokens(5060))).isPresent();
        assertThat(cluster.accept(new RemoveExpiredTokens(5060))).isEmpty();

        assertThat(stored()).isEmpty();
    }

    @Test
    void withoutASecretKeyTokenRequestsAreRefused() {
        OctetString hmac = hmac(create(-1));
        cluster.use(TokenRules.DISABLED);

        assertThat(cluster.refusalCode(new CreateDelegationToken(OWNER, OWNER, List.of(), -1)))
                .isEqualTo(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED);
        assertThat(cluster.refusalCode(new RenewDelegationToken(hmac, OWNER, 1)))
                .isEqualTo(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED);
        assertThat(cluster.refusalCode(new ExpireDelegationToken(hmac, OWNER, 1)))
                .isEqualTo(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED);
    }

    @Test
    void anOldMetadataVersionHasNoTokens() {
        DecidingCluster old = DecidingCluster.at(13, false);
        old.use(RULES);

        assertThat(old.refusalCode(new CreateDelegationToken(OWNER, OWNER, List.of(), -1)))
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        OctetString hmac = OctetString.copyOf(ByteBuffer.allocate(1));
        assertThat(old.refusalCode(new RenewDelegationToken(hmac, OWNER, -1))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(old.refusalCode(new ExpireDelegationToken(hmac, OWNER, -1)))
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
    }
}
