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
 */
package io.ottla.controller.decide.election;
