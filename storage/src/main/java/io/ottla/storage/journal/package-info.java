/**
 * Flushes many logs of a data folder with one fsync. Their new bytes are copied from the segments into a {@link
 * io.ottla.storage.journal.Journal}, and the segments are forced later. After a crash, {@link
 * io.ottla.storage.journal.JournalReplay} copies the bytes back, before any log is recovered.
 *
 * <p>An entry names its segment by a {@link io.ottla.storage.journal.JournalMark} in the partition's folder. A log
 * removes the mark before it changes bytes that it has written. So each intact entry with a mark is right, however old it
 * is and whatever has happened to the others.
 */
package io.ottla.storage.journal;
