package io.ottla.broker.api.web.secure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.api.web.secure.Users.TooManyUsersException;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.Visitor;
import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.security.sasl.BearerLogin;
import io.ottla.broker.security.sasl.PasswordLogin;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.controller.access.UserGroups;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how long an HTTP port relies on a login, in virtual time. The listener is a table of passwords, and takes tokens
 * of the form {@code user/group/expiry}.
 */
class UsersTest {
    private static final int USERS_MAX = 20;
    private static final InetSocketAddress FROM = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final Map<String, String> passwords = new HashMap<>(Map.of("alice", "old", "bob", "old"));
    private final List<String> logins = new ArrayList<>();
    private boolean isAway;
    private long nowMs = 1_000_000;
    private final Users<Visitor> users = new Users<>(new Table(), visitor -> visitor, () -> nowMs, USERS_MAX);

    private final class Table implements ListenerLogins {
        @Override
        public boolean takesPasswords() {
            return true;
        }

        @Override
        public boolean takesTokens() {
            return true;
        }

        @Override
        public boolean takesCertificates() {
            return false;
        }

        @Override
        public Visitor check(Proof proof, InetSocketAddress from) throws IOException {
            if (isAway) {
                throw new IOException("no answer");
            }
            return proof instanceof Proof.Token bearer
                    ? checkToken(bearer.token())
                    : checkPassword(((Proof.Password) proof).credentials());
        }

        private Visitor checkToken(String token) throws RefusedLoginException {
            String[] parts = token.split("/", -1);
            long expiresMs = Long.parseLong(parts[2]);
            if (expiresMs <= nowMs) {
                throw new RefusedLoginException("expired");
            }
            Principal user = new Principal("User", parts[0]).in(UserGroups.of(List.of(parts[1])));
            return Visitor.loggedIn(new Session(user), expiresMs, new BearerLogin(token), false);
        }

        private Visitor checkPassword(Credentials given) throws RefusedLoginException {
            logins.add(given.user());
            if (!given.password().equals(passwords.get(given.user()))) {
                throw new RefusedLoginException("wrong");
            }
            var session = new Session(new Principal("User", given.user()));
            return Visitor.loggedIn(session, Visitor.NEVER, new PasswordLogin(SaslMechanism.PLAIN, given), false);
        }
    }

    @Test
    void largeProofsAreForgottenFirstWhenMemoryIsShort() throws Exception {
        Users<Visitor> few = new Users<>(new Table(), visitor -> visitor, () -> nowMs, USERS_MAX, 100_000);
        few.find(password("alice", "old"), FROM);
        List<Proof> large = new ArrayList<>();
        for (int user = 0; user < 10; user++) {
            large.add(token("user-" + user, "g".repeat(10_000), 60_000));
            few.find(large.getLast(), FROM);
        }

        assertThat(large)
                .filteredOn(proof -> few.visitorIfKnown(proof).isPresent())
                .hasSize(2);
        assertThat(few.visitorIfKnown(password("alice", "old"))).isPresent();
    }

    private static Proof password(String user, String password) {
        return new Proof.Password(new Credentials(user, password));
    }

    private Proof token(String user, String group, long lifeMs) {
        return new Proof.Token(user + "/" + group + "/" + (nowMs + lifeMs));
    }

    private Optional<Visitor> find(String user, String password) throws IOException, TooManyUsersException {
        return find(password(user, password));
    }

    private Optional<Visitor> find(Proof proof) throws IOException, TooManyUsersException {
        try {
            return Optional.of(users.find(proof, FROM));
        } catch (RefusedLoginException refused) {
            return Optional.empty();
        }
    }

    @Test
    void aUserWithoutRequestsIsForgotten() throws Exception {
        Proof alice = password("alice", "old");
        assertThat(find(alice)).isPresent();
        nowMs += 999;
        users.forgetUnusedFor(1_000);
        assertThat(users.visitorIfKnown(alice).map(Visitor::name)).hasValue("alice");

        nowMs++;
        users.forgetUnusedFor(1_000);
        assertThat(users.visitorIfKnown(alice)).isEmpty();
    }

    @Test
    void aLoginIsKeptForAWhileAndThenRepeated() throws Exception {
        Visitor first = find("alice", "old").orElseThrow();
        nowMs += Users.CHECKED_MS - 1;
        assertThat(find("alice", "old")).containsSame(first);
        assertThat(logins).hasSize(1);

        nowMs += 1;
        assertThat(find("alice", "old")).containsSame(first);
        assertThat(logins).hasSize(2);
    }

    @Test
    void aChangedPasswordHoldsAfterTheNextCheck() throws Exception {
        Visitor before = find("alice", "old").orElseThrow();
        passwords.put("alice", "new");
        nowMs += Users.CHECKED_MS;

        assertThat(find("alice", "old")).isEmpty();
        assertThat(find("alice", "new")).isPresent().get().isNotSameAs(before);
    }

    @Test
    void aRefusedLoginIsNotKept() throws Exception {
        assertThat(find("alice", "new")).isEmpty();
        passwords.put("alice", "new");
        assertThat(find("alice", "new")).isPresent();
    }

    @Test
    void aKnownUserNeedsTheRightPasswordToo() throws Exception {
        assertThat(find("alice", "old")).isPresent();
        assertThat(find("alice", "wrong")).isEmpty();
        assertThat(find("bob", "old")).isPresent().get().isNotSameAs(find("alice", "old"));
    }

    @Test
    void theUserWhoHasBeenAwayForLongestIsForgotten() throws Exception {
        find("alice", "old");
        find("bob", "old");
        nowMs++;
        for (int others = 2; others < USERS_MAX; others++) {
            passwords.put("user" + others, "x");
            find("user" + others, "x");
        }
        find("alice", "old");
        nowMs += Users.IN_USE_MS;
        find("alice", "old");
        passwords.put("another", "x");
        find("another", "x");
        logins.clear();

        assertThat(find("alice", "old")).isPresent();
        assertThat(find("bob", "old")).isPresent();
        assertThat(logins).containsExactly("bob");
    }

    /** Each login makes the console collect new facts, so users must not push each other out all the time. */
    @Test
    void usersWithOpenPagesAreNotForgottenForOthers() throws Exception {
        for (int user = 0; user < USERS_MAX; user++) {
            passwords.put("user" + user, "x");
            find("user" + user, "x");
        }
        for (int second = 0; second < 30; second++) {
            nowMs += 1_000;
            assertThatThrownBy(() -> find("alice", "old")).isInstanceOf(TooManyUsersException.class);
            logins.clear();
            for (int user = 0; user < USERS_MAX; user++) {
                assertThat(find("user" + user, "x")).isPresent();
            }
            assertThat(logins).isEmpty();
        }
        nowMs += Users.IN_USE_MS;
        assertThat(find("alice", "old")).isPresent();
    }

    @Test
    void aBrokerThatDoesNotAnswerRefusesNobody() throws Exception {
        Visitor alice = find("alice", "old").orElseThrow();
        nowMs += Users.CHECKED_MS;
        isAway = true;
        assertThatThrownBy(() -> find("alice", "old")).hasMessage("no answer");
        isAway = false;
        assertThat(find("alice", "old")).containsSame(alice);
    }

    @Test
    void aTokenEndsAtItsExpiryAlthoughItWasCheckedLately() throws Exception {
        Proof token = token("alice", "payments", 5_000);
        Visitor first = find(token).orElseThrow();

        nowMs += 4_999;
        assertThat(find(token)).containsSame(first);
        nowMs++;
        assertThat(find(token)).isEmpty();
    }

    @Test
    void aRenewedTokenKeepsWhatTheUserHas() throws Exception {
        Proof earlier = token("alice", "payments", 5_000);
        Proof later = token("alice", "payments", 9_000);
        Visitor first = find(earlier).orElseThrow();

        assertThat(users.renew(earlier, later, FROM)).isSameAs(first);
        assertThat(first.expiresMs()).isEqualTo(nowMs + 9_000);
        assertThat(first.login()).hasValue(new BearerLogin(((Proof.Token) later).token()));
        assertThat(users.visitorIfKnown(earlier)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"alice, billing", "bob, payments"})
    void aRenewedTokenWithOtherRightsKeepsNothing(String user, String group) throws Exception {
        Proof earlier = token("alice", "payments", 5_000);
        Visitor first = find(earlier).orElseThrow();

        assertThat(users.renew(earlier, token(user, group, 9_000), FROM)).isNotSameAs(first);
    }

    @Test
    void theManyTokensOfOneUserLeaveRoomForOthers() throws Exception {
        for (int count = 1; count <= 3 * USERS_MAX; count++) {
            assertThat(find(token("script", "jobs", 60_000 + count))).isPresent();
        }

        assertThat(find("alice", "old")).isPresent();
    }

    @Test
    void aNewLoginDropsTheTokensThatAreNoLongerInUse() throws Exception {
        Proof old = token("script", "jobs", 30_000);
        find(old);
        nowMs += 60_000;

        find(token("script", "jobs", 30_000));

        assertThat(users.visitorIfKnown(old)).isEmpty();
    }

    @Test
    void theHeaderHasAPasswordOrAToken() {
        assertThat(Proof.inHeader("basic YWxpY2U6b2xk")).hasValue(password("alice", "old"));
        assertThat(Proof.inHeader("bearer  a.b.c ")).hasValue(new Proof.Token("a.b.c"));
        for (String header : new String[] {"Digest YTpi", "Basic", "Basic ???", "Basic YWxpY2U=", "Basic OmI=", null}) {
            assertThat(Proof.inHeader(header)).as(header).isEmpty();
        }
    }
}
