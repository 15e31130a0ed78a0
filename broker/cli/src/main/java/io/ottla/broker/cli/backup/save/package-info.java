/**
 * {@code ottla backup create}. The promises of a point come from the order of a pass:
 *
 * <ol>
 *   <li>Note each log's start, and then the groups' offsets. So no group lacks records that it deletes after reading.
 *   <li>Note the transactions that have no outcome yet.
 *   <li>Note each log's high watermark, its <em>mark</em>. No group is ahead of it.
 *   <li>Copy to the mark, and on to the marker of each other transaction that is open there.
 *   <li>Do the last two steps for {@code _schemas}, which then has each schema that the records use.
 * </ol>
 *
 * <p>If the cluster deletes records before a pass has copied them, another pass follows.
 *
 * <p>Where compaction has left a gap in the new offsets, the run continues to that response's high watermark, below
 * which the key's newer record lies. The gap may also have held a tombstone. So the partition is copied anew if half of
 * {@code delete.retention.ms} has passed since the copy had all records.
 *
 * <p>A run that has lost a right, or whose mirror is behind, commits its gaps with the time of the last complete point,
 * plus a millisecond. So the backup goes on ageing in {@code ottla status}.
 */
package io.ottla.broker.cli.backup.save;
