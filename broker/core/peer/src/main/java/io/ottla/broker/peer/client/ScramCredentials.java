package io.ottla.broker.peer.client;

import io.ottla.controller.image.ScramMechanism;
import io.ottla.wire.message.AlterUserScramCredentialsRequest;
import io.ottla.wire.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.ottla.wire.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.ottla.wire.message.AlterUserScramCredentialsResponse;
import io.ottla.wire.message.DescribeUserScramCredentialsRequest;
import io.ottla.wire.message.DescribeUserScramCredentialsResponse;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lists, sets and deletes the SCRAM credentials of users. A password is salted here, and cannot be read back. */
public final class ScramCredentials {
    private static final int USERS_OF_REQUEST_MAX = 1_000;

    /** A salt looks like those of Kafka's tools and of unknown users. Otherwise a login would tell which users exist. */
    private static final int SALT_BITS = 130;

    private static final int SALT_RADIX = 36;

    private ScramCredentials() {}

    /** @param text not empty */
    public record Password(String user, ScramMechanism mechanism, String text) {
        private ScramCredentialUpsertion salted(SecureRandom random) {
            byte[] salt = new BigInteger(SALT_BITS, random).toString(SALT_RADIX).getBytes(StandardCharsets.US_ASCII);
            return new ScramCredentialUpsertion()
                    .name(user)
                    .mechanism(mechanism.type())
                    .iterations(ScramMechanism.ITERATIONS_MIN)
                    .salt(ByteBuffer.wrap(salt))
                    .saltedPassword(
                            ByteBuffer.wrap(mechanism.saltedPassword(text, salt, ScramMechanism.ITERATIONS_MIN)));
        }

        /** Leaves out the password. */
        @Override
        public String toString() {
            return mechanism.saslName() + " of " + user;
        }
    }

    /** The mechanisms for which each user has a password. The map is empty after an error. */
    public static Reply<SortedMap<String, Set<ScramMechanism>>> all(BrokerCalls brokers) throws IOException {
        var request = new DescribeUserScramCredentialsRequest().users(null);
        var answer = brokers.ask(BrokerCalls.ANY, request, DescribeUserScramCredentialsResponse.class);
        SortedMap<String, Set<ScramMechanism>> users = new TreeMap<>();
        for (var result : answer.results()) {
            Set<ScramMechanism> mechanisms = EnumSet.noneOf(ScramMechanism.class);
            result.credentialInfos()
                    .forEach(each -> ScramMechanism.of(each.mechanism()).ifPresent(mechanisms::add));
            if (!mechanisms.isEmpty()) {
                users.put(result.user(), mechanisms);
            }
        }
        return Reply.of(users, answer.errorCode(), answer.errorMessage());
    }

    /** Returns the replies by user. Each user may occur once, and takes some milliseconds. */
    public static Map<String, Reply<Void>> set(BrokerCalls brokers, List<Password> passwords) throws IOException {
        Map<String, Reply<Void>> replies = new LinkedHashMap<>();
        for (List<Password> some : Parts.ofAtMost(USERS_OF_REQUEST_MAX, passwords)) {
            var random = new SecureRandom();
            var upsertions = some.stream().map(each -> each.salted(random)).toList();
            replies.putAll(alter(brokers, new AlterUserScramCredentialsRequest().upsertions(upsertions)));
        }
        return replies;
    }

    public static Reply<Void> delete(BrokerCalls brokers, String user, ScramMechanism mechanism) throws IOException {
        var deletion = new ScramCredentialDeletion().name(user).mechanism(mechanism.type());
        return alter(brokers, new AlterUserScramCredentialsRequest().deletions(List.of(deletion)))
                .get(user);
    }

    private static Map<String, Reply<Void>> alter(BrokerCalls brokers, AlterUserScramCredentialsRequest request)
            throws IOException {
        Map<String, Reply<Void>> replies = new LinkedHashMap<>();
        brokers.askOnce(BrokerCalls.ANY, request, AlterUserScramCredentialsResponse.class)
                .results()
                .forEach(each -> replies.put(each.user(), Reply.of(each.errorCode(), each.errorMessage())));
        return replies;
    }
}
