/**
 * Takes calls about share partitions to their coordinators.
 *
 * <pre>
 *   call ──► who leads the key's partition? ── this broker ───► its shard, without a request
 *    ▲                │        └────────────── another one ───► RemoteCalls: one request for many calls
 *    └─── pause ◄── none, or a passing error
 * </pre>
 */
package io.ottla.broker.coordinator.share.client;
