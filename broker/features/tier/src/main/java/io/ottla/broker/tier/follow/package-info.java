/**
 * Keeps the local logs of tiered topics in step with the bucket.
 *
 * <pre>
 *   TierFollowing ─┬─ PastSearch      a follower skips the records that are uploaded
 *                  ├─ EmptyLeaders    a leader without records continues after the bucket's
 *                  ├─ LocalRetention  each replica frees its disk
 *                  ├─ TrialFetches    a leader asks its followers for records that it cannot read
 *                  └─ LostEpochs      a replica gets its old leader epochs back
 * </pre>
 *
 * <p>A new replica copies what its leader has on disk, and takes earlier leader epochs and producers from the bucket. A
 * leader with an empty log aborts the transactions that are open at the end of the last uploaded segment. It logs each
 * of them, since it may have been committed.
 */
package io.ottla.broker.tier.follow;
