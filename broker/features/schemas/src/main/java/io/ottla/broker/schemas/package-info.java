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
 *
 * <p>A random header tells a writer if a batch with a lost response has arrived. A writer that loses three times claims
 * the next turn. Without a leader, a miss gets the error 50001, and never 404.
 *
 * <p>The topic is created with {@code flush.messages=1}. If a power failure lost an id, the next schema with that id
 * would misread the records of the first. While the topic is deleted, the controller keeps its last leader epoch in the
 * broker setting {@code ottla.schemas.deleted.epoch}, which {@code LostIds} needs.
 */
package io.ottla.broker.schemas;
