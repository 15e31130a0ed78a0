package io.ottla.controller.image;

import io.ottla.controller.access.AclBook;
import io.ottla.wire.record.metadata.DelegationTokenRecord;
import io.ottla.wire.record.metadata.UserScramCredentialRecord;
import java.util.Comparator;
import java.util.List;
import org.pcollections.TreePMap;

/**
 * Access control entries, credentials and delegation tokens. An immutable part of {@link ClusterImage}.
 *
 * @param acls the access control entries
 * @param scram the SCRAM credentials by user and mechanism
 * @param tokens the delegation tokens by id
 */
public record SecurityImage(
        AclBook acls, TreePMap<ScramUser, ScramCredential> scram, TreePMap<String, DelegationToken> tokens) {
    public static final SecurityImage EMPTY = new SecurityImage(AclBook.EMPTY, TreePMap.empty(), TreePMap.empty());

    /**
     * A user with a SCRAM mechanism.
     *
     * @param mechanism 1 for SCRAM-SHA-256, 2 for SCRAM-SHA-512
     */
    public record ScramUser(byte mechanism, String name) implements Comparable<ScramUser> {
        private static final Comparator<ScramUser> ORDER =
                Comparator.comparingInt(ScramUser::mechanism).thenComparing(ScramUser::name);

        @Override
        public int compareTo(ScramUser other) {
            return ORDER.compare(this, other);
        }
    }

    /** The stored credential that a user's password is checked against. */
    public record ScramCredential(OctetString salt, OctetString storedKey, OctetString serverKey, int iterations) {

        public static ScramCredential of(UserScramCredentialRecord record) {
            return new ScramCredential(
                    OctetString.copyOf(record.salt()),
                    OctetString.copyOf(record.storedKey()),
                    OctetString.copyOf(record.serverKey()),
                    record.iterations());
        }

        public UserScramCredentialRecord toRecord(ScramUser user) {
            return new UserScramCredentialRecord()
                    .name(user.name())
                    .mechanism(user.mechanism())
                    .salt(salt.buffer())
                    .storedKey(storedKey.buffer())
                    .serverKey(serverKey.buffer())
                    .iterations(iterations);
        }

        /** Leaves out the secrets, since the text may appear in logs. */
        @Override
        public String toString() {
            return "ScramCredential[iterations=" + iterations + "]";
        }
    }

    /**
     * A delegation token (KIP-48). Times are in milliseconds since the epoch.
     *
     * @param maxTimestamp the latest time up to which the token can be renewed
     * @param expirationTimestamp the time at which the token expires, unless it is renewed before
     */
    public record DelegationToken(
            String owner,
            String requester,
            List<String> renewers,
            long issueTimestamp,
            long maxTimestamp,
            long expirationTimestamp) {

        public DelegationToken {
            renewers = List.copyOf(renewers);
        }

        static DelegationToken of(DelegationTokenRecord record) {
            return new DelegationToken(
                    record.owner(),
                    record.requester(),
                    record.renewers(),
                    record.issueTimestamp(),
                    record.maxTimestamp(),
                    record.expirationTimestamp());
        }

        /** True if the token can neither be used nor renewed any more. */
        public boolean isExpired(long nowMs) {
            return Math.min(expirationTimestamp, maxTimestamp) <= nowMs;
        }

        /** The same token with another time of expiry. */
        public DelegationToken expiringAt(long timeMs) {
            return new DelegationToken(owner, requester, renewers, issueTimestamp, maxTimestamp, timeMs);
        }

        public DelegationTokenRecord toRecord(String tokenId) {
            return new DelegationTokenRecord()
                    .owner(owner)
                    .requester(requester)
                    .renewers(renewers)
                    .issueTimestamp(issueTimestamp)
                    .maxTimestamp(maxTimestamp)
                    .expirationTimestamp(expirationTimestamp)
                    .tokenId(tokenId);
        }
    }

    SecurityImage withAcls(AclBook newAcls) {
        return new SecurityImage(newAcls, scram, tokens);
    }

    SecurityImage withScram(TreePMap<ScramUser, ScramCredential> newScram) {
        return new SecurityImage(acls, newScram, tokens);
    }

    SecurityImage withTokens(TreePMap<String, DelegationToken> newTokens) {
        return new SecurityImage(acls, scram, newTokens);
    }
}
