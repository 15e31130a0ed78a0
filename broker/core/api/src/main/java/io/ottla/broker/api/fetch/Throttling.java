package io.ottla.broker.api.fetch;

/** How the {@link LeaderThrottle}, the disk, or the quota of tiered storage treats the records that a fetch has read from one partition. */
enum Throttling {
    /** The throttle does not apply. */
    NONE,
    /** The follower is in sync. The records count, and are always sent. */
    COUNTED,
    /** The records count, and are sent only within the rate. */
    LIMITED,
    /** The records were left out, so the next fetch must read the partition again. */
    WITHHELD,

    /** The records are being read from disk. */
    LOADING,

    /** The records are on disk, and are read once the response has room for them. */
    COLD,
    /** The records are from tiered storage, and count against its quota. */
    REMOTE,
    /** The records wait for tiered storage, or for its quota. */
    REMOTE_PENDING
}
