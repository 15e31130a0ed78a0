/**
 * The broker's side of the schema registry. Each node reads the topic {@code _schemas}, and any node may append to it.
 *
 * <pre>
 *   request ──► checkers ── a known id ────────────────────────────────► answer
 *                  │ CatchUps: the leader is the present one, and its log ends here
 *                  ▼
 *               checkers ── no change ─────────────────────────────────► answer
 *                  │
 *                  ▼
 *               TopicWriter ── one batch, if the log still ends at N ──► leader of _schemas
 *                  ▲                                                        │ Fetch
 *                  └──────── Reading: the image at N ◄── TopicReader ◄──────┘
 * </pre>
 *
 * <p>Each of the four has threads of its own, which block only by a {@link io.ottla.broker.shard.Waiting}. So they also
 * run in virtual time.
 */
package io.ottla.broker.schemas;
