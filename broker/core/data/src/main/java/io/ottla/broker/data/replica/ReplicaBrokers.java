package io.ottla.broker.data.replica;

import io.ottla.wire.io.Uuid;

/** The brokers in the cluster's current metadata. Leaders look up their followers here. Any thread may call it. */
public interface ReplicaBrokers {
    /** Stands for an unknown epoch. For example, old versions of Fetch do not contain an epoch. */
    long NO_EPOCH = -1;

    /** The epoch with which the broker last registered, or {@link #NO_EPOCH}. */
    long epochOf(int brokerId);

    /** True if the broker may be in sync: it is registered, not fenced, and not shutting down. */
    boolean isActive(int brokerId);

    /** True if the broker is in a controlled shutdown, and is not fenced yet. */
    default boolean isHandingOver(int brokerId) {
        return false;
    }

    /** True if the network between this broker and the other drops large packets. */
    default boolean losesLargePackets(int brokerId) {
        return false;
    }

    /** False if the broker's data folder {@code directory} has failed or been replaced, according to the metadata. */
    boolean isOnline(int brokerId, Uuid directory);
}
