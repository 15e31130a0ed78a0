/**
 * The choice of a partition's leader. {@link io.ottla.controller.decide.election.LeaderChoice} takes a replica that the
 * metadata knows to have all committed records. If none can lead, the logs decide:
 *
 * <pre>
 *   each replica ── LogSummary ──► ReportedLogs   what the active controller has heard
 *                                       │
 *                                     Ballot      are these reports enough, or is a replica worth waiting for?
 *                                       │
 *                                    LogChoice    which log is the best?
 * </pre>
 *
 * A replica whose broker is away sends no report. Its leader has noted an {@link
 * io.ottla.controller.image.AbsentLog}, which may show that it has nothing more.
 *
 * <p>The commands that act on these choices are in {@link io.ottla.controller.decide.partition}.
 *
 * <p>A broker that returns from a crash leaves both the ISR and the eligible replicas. After a power failure of all
 * nodes, any replica may therefore have the longest log. The reports prove that a log has all committed records if the
 * last leader's log is sure, or if so many logs are sure that fewer than {@code min.insync.replicas} are in doubt. Sure
 * logs are also enough if all nodes ended together, and the missing brokers have not reached the controller since. A
 * new controller begins the waits again.
 *
 * <p>{@code LeaderReach} blames the leader if most running followers, and normally at least two brokers, cannot reach
 * it. Fewer brokers must miss the new leader than the old leader, so the lead never moves in a circle. Elections then
 * avoid the broker until it has been in reach for three session timeouts.
 */
package io.ottla.controller.decide.election;
