/**
 * Plans moves of replicas. Pure arithmetic, which knows neither the protocol nor the cluster's image.
 *
 * <pre>
 *   Layout ──► Planner ──► moves ──► MoveQueue
 *                 │ changes a draft (BrokerDraft, PartitionDraft) by
 *                 ├─ Takers          racks, drains and added replicas
 *                 ├─ ReplicaSpread   counts and bytes of replicas
 *                 ├─ TrafficSpread   traffic: Handovers, then TrafficSwaps, as a Trial within TrafficLevels
 *                 └─ LeaderSpread    counts of leaders, less their LeaderSurplus
 * </pre>
 *
 * <p>A plan first moves replicas out of each rack that holds more of a partition than it must. Then it moves replicas
 * until the brokers' counts differ by at most one. If their bytes still differ by over a fifth and over 1 GB, it swaps
 * large replicas for small ones. Last, it evens out the traffic and the counts of leaders. The planner repeats all
 * steps until none changes anything, up to ten times, so that a second plan is empty.
 *
 * <p>Traffic is evened out if a broker has over 1.2 times the mean. An attempt is taken back unless it lowers the
 * busiest broker, or the second busiest and so on, by a tenth of the mean. The steps are greedy, so a better plan may
 * exist.
 *
 * <p>A broker's fullest log directory decides how much it can take, and departing replicas add no room. So with tight
 * disks, a second run may find more to do.
 */
package io.ottla.controller.balance;
