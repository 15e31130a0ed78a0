/**
 * The budget of each disk for background work: room, bytes a second and memory.
 *
 * <pre>
 *   DiskJobs        all jobs of a node, and the throttles of their kinds
 *     ├─ FreshRequests  the latency of producers
 *     └─ DiskBudget   the running jobs of one file system, which may hold several data folders
 *          ├─ DiskShare  the pace of all its background work, which BackgroundRate derives from that latency
 *          └─ DiskJob   one repair, compaction, copy, check, move or scrub
 * </pre>
 *
 * <p>Jobs cannot wait for each other in a circle. Only a running job has a reservation, and that binds only the jobs
 * after it: those of a later {@link io.ottla.storage.job.JobKind}, and those of its own kind that began later.
 */
package io.ottla.storage.job;
