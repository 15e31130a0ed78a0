/**
 * Finds hot partitions with their keys and clients, for {@code ottla hot} and the console. It asks as a client, in the
 * user's name. So the brokers check the rights, and producers do no work for the keys.
 *
 * <pre>
 *   HotFinder
 *     ClusterTraffic DescribeCluster     the traffic by user and client id, where brokers count it
 *     RecentWrites   ListOffsets         the offsets that each partition has gained
 *     TopicSurvey                        compares the partitions of a topic, and chooses those to show
 *       KeySample    Fetch               reads those offsets, or pieces that are spread over them
 *       ClientWatch  DescribeProducers   lets the leader count its clients for a moment
 *       Advice                           what helps
 * </pre>
 *
 * <p>A hot partition has 1.5 times the others' average of records or bytes, or 2.5 times without keys, and more than
 * chance explains. If a topic gains fewer than 200 records in 2 s, the search looks back by timestamps, for up to 10
 * minutes. A sample tracks 256 keys for each partition, so a count may be too low by 1.6 % of the records read.
 */
package io.ottla.broker.status.hot;
