/**
 * The sessions of share consumers (KIP-932). A member of a share group has one session with each broker that it fetches
 * from. The session remembers the member's partitions, and its end releases the member's records.
 *
 * <pre>
 *   epoch 0 ──► open ──epochs 1, 2, ...──► open ──epoch -1, or the connection ends──► ended
 * </pre>
 */
package io.ottla.broker.data.share.session;
