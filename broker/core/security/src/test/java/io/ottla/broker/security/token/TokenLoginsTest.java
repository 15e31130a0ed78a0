package io.ottla.broker.security.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.security.token.TokenLogins.UsableToken;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.image.SecurityImage;
import io.ottla.controller.image.SecurityImage.DelegationToken;
import io.ottla.controller.image.TokenKey;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/** Tests which delegation tokens are found when clients log in with them. */
class TokenLoginsTest {
    private static final ScramMechanism SCRAM = ScramMechanism.SCRAM_SHA_512;
    private static final byte[] SALT = {1, 2, 3};

    private final TokenKey key = new TokenKey("key");
    private SecurityImage image = SecurityImage.EMPTY;
    private long nowMs = 1000;
    private final TokenLogins logins = new TokenLogins(key, () -> image, () -> nowMs);

    private Optional<UsableToken> find(String owner) {
        DelegationToken token = new DelegationToken(owner, "User:other", List.of(), 0, 3000, 2000);
        image = new SecurityImage(AclBook.EMPTY, TreePMap.empty(), TreePMap.singleton("id", token));
        return logins.find(SCRAM, "id", SALT);
    }

    @Test
    void aTokenStandsForItsOwnerUntilItExpires() {
        UsableToken found = find("User:alice:1").orElseThrow();

        assertThat(found.owner()).isEqualTo("alice:1");
        assertThat(found.leftMs()).isEqualTo(1000);
        assertThat(found.credential())
                .isEqualTo(SCRAM.credential(SALT, key.password("id"), ScramMechanism.ITERATIONS_MIN));
        nowMs = 1999;
        assertThat(find("User:alice:1")).map(UsableToken::leftMs).contains(1L);
        nowMs = 2000;
        assertThat(find("User:alice:1")).isEmpty();
    }

    @Test
    void aCredentialIsComputedOnce() {
        UsableToken first = find("User:alice").orElseThrow();

        assertThat(logins.find(SCRAM, "id", new byte[] {9}))
                .map(UsableToken::credential)
                .containsSame(first.credential());
    }

    @Test
    void onlyKnownTokensOfUsersAreFound() {
        assertThat(logins.find(SCRAM, "id", SALT)).isEmpty();
        assertThat(find("Group:alice")).isEmpty();
    }
}
