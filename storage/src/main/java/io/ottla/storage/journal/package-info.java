/**
 * Flushes many logs of a data folder with one fsync. Their new bytes are copied from the segments into a {@link
 * io.ottla.storage.journal.Journal}, and the segments are forced later. After a crash, {@link
 * io.ottla.storage.journal.JournalReplay} copies the bytes back, before any log is recovered.
 *
 * <p>An entry names its segment by a {@link io.ottla.storage.journal.JournalMark} in the partition's folder. A log
 * removes the mark before it changes bytes that it has written. So each intact entry with a mark is right, however old it
 * is and whatever has happened to the others.
 *
 * <p>The two files of the journal are filled in turn. A round ends after 1 MiB for each segment in it, but no sooner
 * than after 32 MiB. Its segments are then forced in the background, before their file is used again. The files keep
 * copies of deleted records until those are overwritten, so a purge of the bin forces the segments and empties both
 * files.
 *
 * <p>A marked segment stays open, and is forced by the descriptor that wrote it: Linux may tell a new descriptor
 * nothing of a failed writeback. If an fsync fails, the log directory goes offline, and entries and marks stay for the
 * next start.
 *
 * <p>A log is flushed by itself, without the journal, in these cases:
 *
 * <ul>
 *   <li>It is the only log of its directory whose flushes are awaited, or it has over 1 MiB of new records.
 *   <li>The disk has no room for the journal, or marked segments take half of the open files.
 *   <li>More than records have changed: at its first flush, and after a roll, a new leader epoch or an aborted
 *       transaction.
 * </ul>
 *
 * <p>Three other designs gain under a tenth on a virtual disk: direct I/O, a pause between two fsyncs, and the journal
 * for a log that is alone. An fsync on the shard itself saves an eighth of a single send, but slows transactions, and a
 * hanging disk would stop the shard.
 *
 * <h2>Replay</h2>
 *
 * If a partition's directory refuses its entries, the journal stays, and the log directory cannot be used. Without the
 * barrier of {@code JournalFolder}, another broker may have written newer records. The start then goes on only if the
 * segments have all entries already. A copy in two passes can bring a mark back, so a start ignores the mark of a
 * closed segment that the cleaner's checkpoint has passed.
 *
 * <p>Damage to the last blocks of a file, or to the first blocks of the older round, looks like a torn write, and gives
 * no warning. After a power failure, all logs count as unsure anyway.
 */
package io.ottla.storage.journal;
