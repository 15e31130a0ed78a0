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
 *
 * <p>A job reserves room and memory before it begins, since a move beside a repair could otherwise fill the disk. A job
 * that waits, or has made no progress for 30 s, holds no reservation. Reservations do not bind producers, or followers
 * that catch up.
 *
 * <p>The pace has a floor: a third of the unhindered rate, and at least 16 MiB/s plus four times the producers' rate.
 * No read is held back for over 5 s. This work is not paced:
 *
 * <ul>
 *   <li>A consumer's replay, since a pace prolongs the replay without helping producers.
 *   <li>Reads of cached records, of internal topics and of a log's last megabyte, and reads by in-sync followers.
 *   <li>Copies while the ISR is below its minimum, and deletions on a nearly full disk.
 * </ul>
 */
package io.ottla.storage.job;
