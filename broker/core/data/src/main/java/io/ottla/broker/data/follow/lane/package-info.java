/**
 * Lets the shards of a follower share their connections to a leader, so that the number of fetches follows the load
 * and not the cores. A lane is one such connection, with one fetch session.
 *
 * <pre>
 *   shard 0 ──┐ its own fetch                    one fetch for all
 *   shard 1 ──┼──► Seat ──► Lane (MergedSession) ──► LeaderCalls ──► leader
 *   shard 2 ──┘               │ sizes of the answers
 *                             ▼
 *                          LaneCount: 1, 2, 4, ... lanes to this leader
 * </pre>
 *
 * <p>To a shard, a lane behaves like a leader. The leader sees an ordinary follower, so it may be Kafka.
 */
package io.ottla.broker.data.follow.lane;
