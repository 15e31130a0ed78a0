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
 */
package io.ottla.broker.tier.read;
