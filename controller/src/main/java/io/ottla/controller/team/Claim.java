package io.ottla.controller.team;

import java.math.BigInteger;

/**
 * The room that some partitions may take.
 *
 * @param bytes the size of their replicas at full retention. A client may ask for any retention, so a long could overflow
 * @param unboundedReplicas the replicas that no retention limits in size. They add nothing to {@code bytes}
 */
record Claim(long partitions, BigInteger bytes, long unboundedReplicas) {
    static final Claim NONE = new Claim(0, BigInteger.ZERO, 0);

    Claim plus(Claim other) {
        return new Claim(
                partitions + other.partitions, bytes.add(other.bytes), unboundedReplicas + other.unboundedReplicas);
    }

    Claim minus(Claim other) {
        return new Claim(
                partitions - other.partitions,
                bytes.subtract(other.bytes),
                unboundedReplicas - other.unboundedReplicas);
    }

    long bytesAsLong() {
        return bytes.min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
    }
}
