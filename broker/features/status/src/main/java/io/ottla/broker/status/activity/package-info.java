/**
 * One broker's part of the cluster's activity: the traffic and sizes of the partitions that it leads, and the lags of
 * the groups that it coordinates. A console adds up the reports of all brokers for its history.
 *
 * <pre>
 *   consoles ──► ActivityField ──► OwnActivity ─┬─► TopicRates     counters of Produce, by this broker's steady clock
 *                                               ├─► OwnPartitions  sizes, from this broker's shards
 *                                               └─► ChosenGroups ─► GroupLags
 * </pre>
 *
 * <p>A broker loads none of this, and counts nothing for it, until a console asks. All consoles share one reading. A
 * report has sums for each topic and no partitions, and its size is limited.
 */
package io.ottla.broker.status.activity;
