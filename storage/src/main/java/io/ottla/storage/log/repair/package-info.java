/**
 * Replaces records of a log by those of another replica, one segment at a time. The log goes on taking and serving
 * records meanwhile.
 *
 * <p>{@link io.ottla.storage.log.repair.LogRepairs} begins and ends the repair of a segment on the log's thread. Between the
 * two, other threads run the steps of a {@link io.ottla.storage.log.repair.SegmentRepair}, which writes a new segment beside
 * the old one. Replicas roll at different offsets and compact at different times. So the repair goes by offsets, and
 * {@link io.ottla.storage.log.repair.SourceTerms} says how far the other replica's records may differ.
 *
 * <p>If one segment is not enough, {@link io.ottla.storage.log.repair.LogRebuilds} chains such repairs up to the log's end.
 */
package io.ottla.storage.log.repair;
