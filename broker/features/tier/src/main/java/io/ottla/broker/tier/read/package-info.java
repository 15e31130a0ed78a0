/**
 * Reads records that only the bucket has.
 *
 * <pre>
 *   offset ─► Spans ─► SegmentCuts ─► Piece ─► PieceBatches ─► slices, sent like local ones
 *             which    where in it    checked
 *             segment                 batches in a file
 * </pre>
 *
 * <p>A question never waits. If it meets a step that is not in a {@code Cache}, the download begins, and the reader is
 * woken later to ask again from the start. So downloads outlive fetches, readers share them, and no answer rests on an
 * outdated leader epoch or log start. Segments never change, so cached values stay true.
 *
 * <p>Pieces lie in the partition's log directory until they are unused for 20 s. They take at most half of the room
 * above the disk's reserve, or one piece for each shard. A store in a directory on a local disk is read in place.
 *
 * <p>A damaged index of offsets or times only makes reads slower. Segments that Kafka has uploaded lack the checksums
 * of manifests and indexes, so there a changed number that still looks possible goes unnoticed.
 */
package io.ottla.broker.tier.read;
