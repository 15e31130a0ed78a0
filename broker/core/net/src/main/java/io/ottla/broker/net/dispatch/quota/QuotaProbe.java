package io.ottla.broker.net.dispatch.quota;

import io.ottla.controller.image.ClientQuotaKey;

/** Learns of each use of a quota. Called on any thread, so it must not block. */
public interface QuotaProbe {
    /**
     * The clients that share a quota of one kind.
     *
     * @param user empty for all users
     * @param clientId empty for all client ids
     */
    record Subject(ClientQuotaKey kind, String user, String clientId) implements Comparable<Subject> {
        /** With an order, a hash map stays fast even if a client invents ids with equal hash codes. */
        @Override
        public int compareTo(Subject other) {
            int byKind = kind.compareTo(other.kind);
            int byUser = byKind != 0 ? byKind : user.compareTo(other.user);
            return byUser != 0 ? byUser : clientId.compareTo(other.clientId);
        }
    }

    /**
     * @param amount bytes, nanoseconds of request time, or partitions
     * @param throttleTimeMs 0 unless the client is told to wait
     */
    void used(Subject subject, long amount, int throttleTimeMs);

    /**
     * Tells the credit that is left of a {@code controller_mutation_rate}.
     *
     * @param tokens partitions; negative for a debt
     * @param perSecond the credit grows by so many tokens, up to {@code tokensMax}
     */
    void left(Subject subject, double tokens, double perSecond, double tokensMax);
}
