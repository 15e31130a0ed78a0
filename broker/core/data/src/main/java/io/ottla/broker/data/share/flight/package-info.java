/**
 * The records that a share group has in flight in one partition (KIP-932). {@code SharePartition} is the pure core: it
 * decides which member gets which records, and what becomes of them.
 *
 * <pre>
 *            start offset                                       end offset
 *   finished │ acquired │ acknowledged │ available │ acquired │ never delivered
 *            └──────────────── Window, of Spans ──────────────┘
 * </pre>
 *
 * <p>A {@code Selection} chooses the records for a fetch. {@code StateWrites} brings the changes to the share
 * coordinator, and holds answers and dead letters back until they are stored. The cost grows with the number of ranges,
 * whatever the number of records in them. Only {@code KeyOrder}, for groups that keep each key's order, looks at each record.
 * Its window may span far more offsets, within the limits of its {@code Lookahead}.
 */
package io.ottla.broker.data.share.flight;
