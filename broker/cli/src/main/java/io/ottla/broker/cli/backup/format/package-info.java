/**
 * The stored form of a backup. Pure. Each object is written once, after the objects that it names.
 *
 * <pre>
 *   Point ──names──► Index ──names──► Pack: batches, as the brokers sent them
 *     └ SavedTopic                      └ Extent: those of one copy
 *         └ SavedLog ◄───the number of its copy───┘
 * </pre>
 *
 * <p>A point names all its indexes, and so needs no other point. The extents of a copy follow each other without a hole,
 * in the order of the indexes. Released backups must stay readable: a change that an older reader would misread needs a
 * new {@link io.ottla.broker.cli.backup.format.Label#VERSION}.
 */
package io.ottla.broker.cli.backup.format;
