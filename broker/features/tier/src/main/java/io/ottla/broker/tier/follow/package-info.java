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
 */
package io.ottla.broker.tier.follow;
