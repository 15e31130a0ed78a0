package io.ottla.storage.log;

/**
 * The leader's log from which a follower last copied a gap. Compaction made the gap because later records had replaced
 * those in it. So the follower's log is only right as long as the partition keeps all records below {@code highWatermark}.
 *
 * @param highWatermark the leader's, when it sent the gap
 */
public record GapSource(long highWatermark, int leaderEpoch) {}
