/**
 * Decides which old segments a log can delete. It only computes; the log does the deleting.
 *
 * <p>A record's age counts from the later of its timestamp and its arrival. A leader notes a step in {@code Arrivals}
 * when a batch would otherwise seem too old. It tolerates a hundredth of the shortest time that depends on the age, at
 * least 0.5 s and at most 5 minutes. A log keeps up to 64 steps, and then merges the closest ones. That keeps a record
 * longer by at most 3 % of the log's span of time.
 *
 * <p>Only a leader applies retention. A follower deletes the segments before its leader's start, so it may hold one
 * segment more. Full followers cannot copy the leader's last records. So if an expired segment ends with uncommitted
 * records, the log's start moves to the high watermark, provided that the leader's disk is full or nothing was
 * committed since the last check.
 */
package io.ottla.storage.retention;
