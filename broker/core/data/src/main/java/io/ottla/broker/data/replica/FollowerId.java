package io.ottla.broker.data.replica;

/**
 * The broker that sends a Fetch request as a follower.
 *
 * @param brokerEpoch the epoch of the broker's last start; -1 for versions of Fetch without this field
 */
public record FollowerId(int brokerId, long brokerEpoch) {}
