package io.ottla.broker.observe.web.secure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.observe.web.secure.Users.TooManyUsersException;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.SaslClient;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.broker.security.sasl.SaslSettings;
import io.ottla.controller.image.SecurityImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how long the console relies on a login, in virtual time. The broker is a table of passwords. */
class UsersTest {
    private static final int USERS_MAX = 20;
    private final Map<String, String> passwords = new HashMap<>(Map.of("alice", "old", "bob", "old"));
    private final List<String> logins = new ArrayList<>();
    private boolean isAway;
    private long nowMs = 1_000_000;

    private final Users<Object> users = new Users<>(
            new PasswordLogins(settings(SaslMechanism.PLAIN), () -> SecurityImage.EMPTY),
            new Users.Broker<>() {
                @Override
                public void check(ClientLogin login) throws IOException {
                    if (isAway) {
                        throw new IOException("no answer");
                    }
                    String message = firstMessage(login);
                    String[] parts = message.split("\0", -1);
                    logins.add(parts[1]);
                    if (!parts[2].equals(passwords.get(parts[1]))) {
                        throw new RefusedLoginException("wrong");
                    }
                }

                @Override
                public Object create(ClientLogin login) {
                    return new Object();
                }

                @Override
                public boolean isRefused(Object user) {
                    return false;
                }
            },
            () -> nowMs,
            USERS_MAX);

    /** In PLAIN, this has the name and the password. */
    private static String firstMessage(ClientLogin login) {
        try {
            return new String(login.client(new Random(1)).begin(), StandardCharsets.UTF_8);
        } catch (SaslClient.LoginException e) {
            throw new AssertionError(e);
        }
    }

    private static SaslSettings settings(SaslMechanism... mechanisms) {
        return new SaslSettings(
                List.of(mechanisms),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                Map.of(),
                0,
                Set.of());
    }

    private Optional<Object> find(String user, String password) throws IOException, TooManyUsersException {
        byte[] both = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return users.find("Basic " + Base64.getEncoder().encodeToString(both));
    }

    @Test
    void aUserWithoutRequestsIsForgotten() throws Exception {
        String alice = "Basic YWxpY2U6b2xk";
        assertThat(users.logIn(alice)).isPresent();
        nowMs += 999;
        users.forgetUnusedFor(1_000);
        assertThat(users.nameIfKnown(alice)).hasValue("alice");

        nowMs++;
        users.forgetUnusedFor(1_000);

        assertThat(users.nameIfKnown(alice)).isEmpty();
    }

    @Test
    void aLoginIsKeptForAWhileAndThenRepeated() throws Exception {
        Object first = find("alice", "old").orElseThrow();
        nowMs += Users.CHECKED_MS - 1;
        assertThat(find("alice", "old")).containsSame(first);
        assertThat(logins).hasSize(1);

        nowMs += 1;
        assertThat(find("alice", "old")).containsSame(first);
        assertThat(logins).hasSize(2);
    }

    @Test
    void aChangedPasswordHoldsAfterTheNextCheck() throws Exception {
        Object before = find("alice", "old").orElseThrow();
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
        Object alice = find("alice", "old").orElseThrow();
        nowMs += Users.CHECKED_MS;
        isAway = true;
        assertThatThrownBy(() -> find("alice", "old")).hasMessage("no answer");
        isAway = false;
        assertThat(find("alice", "old")).containsSame(alice);
    }

    @Test
    void otherHeadersAreNoLogins() throws Exception {
        for (String header : new String[] {"Bearer YTpi", "Basic", "Basic ???", "Basic YWxpY2U=", "Basic OmI="}) {
            assertThat(users.find(header)).as(header).isEmpty();
        }
        assertThat(users.find(null)).isEmpty();
        assertThat(logins).isEmpty();
    }
}
