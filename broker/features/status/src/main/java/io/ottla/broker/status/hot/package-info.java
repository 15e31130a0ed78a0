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
 */
package io.ottla.broker.status.hot;
