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
 * The commands that act on these choices are in {@link io.ottla.controller.decide.partition}.
 */
package io.ottla.controller.decide.election;
