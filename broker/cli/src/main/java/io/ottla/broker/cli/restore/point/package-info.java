/**
 * {@code ottla backup restore}, whose source is a point of a backup. A restored topic is a mirror that this command feeds:
 *
 * <pre>
 *   choose a point ─► ACLs ─► create the topics ─► send the packs ─► groups' offsets ─► promote
 *                             └──────── producers are told to retry ────────────────────┘
 * </pre>
 *
 * <p>A topic's keys name its point, and each log's end tells how far an earlier attempt has come.
 *
 * <p>The command sends each extent by Produce, with its offsets in a tagged field. The leader skips the batches that it
 * has, and refuses a range that would leave a hole. A saved producer may still be alive, so its first batch after the
 * restore may have any sequence.
 *
 * <p>With {@code --accept-incomplete}, an extent's CRC-32 locates a single wrong byte, and the batches' CRCs confirm
 * the correction. Otherwise a batch counts if its CRC is right and its offset fits its neighbours.
 */
package io.ottla.broker.cli.restore.point;
