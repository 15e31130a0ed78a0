/**
 * Client quotas: how much each client may use, and how much it has used lately.
 *
 * <pre>
 *   cluster image ──► QuotaBook: all limits (immutable, replaced at each change)
 *                         │ which limit does the client have, and who shares it?
 *                         ▼
 *   request ────────► ClientQuotas ──charge──► QuotaLedger (one on each shard)
 *                         ▲                         │
 *                         └── how long to throttle ◄┘
 * </pre>
 *
 * <p>All clients that share a limit are counted on the same shard. The requests of a client without a limit are not
 * counted, and only reach the {@link io.ottla.broker.net.dispatch.quota.QuotaProbe} of a node with MBeans.
 *
 * <p>{@link io.ottla.broker.net.dispatch.quota.WindowedRate} and {@link io.ottla.broker.net.dispatch.quota.QuotaLedger} have no clock: callers
 * pass the time.
 */
package io.ottla.broker.net.dispatch.quota;
