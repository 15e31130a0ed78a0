/**
 * The history of the last hour and the last day, which the console shows as graphs. It is kept in memory, and is
 * collected whether or not a page is open.
 *
 * <pre>
 *   all brokers ──► Recorder ──► Sample ──► History ──► HistoryPages ──► a user
 *    (Activity)     each 30 s    adds up    Series      leaves out what
 *                   by Timeline  reports    on Shelves  the ACLs hide
 * </pre>
 *
 * <p>Unlike the rest of the console, the {@link io.ottla.broker.console.history.Recorder} asks the brokers as
 * this node, and all users share its history. So {@link io.ottla.broker.console.history.HistoryPages} asks the
 * node's authorizer for each response.
 *
 * <p>A value is either complete or unknown. For example, if one of a topic's leaders does not answer, the topic gets
 * a gap, and not the sum of the other leaders.
 *
 * <p>Rates come from the brokers' counters of acknowledged Produce requests, and not from offsets or sizes. So
 * elections, reassignments and retention cause no spikes. All consoles ask at the same times of day, and a broker keeps
 * its report for 15 seconds, so it reads its partitions once for all consoles. In a wide cluster, each broker reports
 * only its busiest topics, and the others as one sum.
 *
 * <p>The sums of the cluster include topics that were deleted since. So the console remembers the names of the last
 * 1,000 deleted topics for a day. A user who may not describe one of these names sees the sums only from that deletion
 * on.
 */
package io.ottla.broker.console.history;
