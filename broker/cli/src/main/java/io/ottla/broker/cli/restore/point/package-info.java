/**
 * {@code ottla backup restore}, whose source is a point of a backup. A restored topic is a mirror that this command feeds:
 *
 * <pre>
 *   choose a point ─► ACLs ─► create the topics ─► send the packs ─► groups' offsets ─► promote
 *                             └──────── producers are told to retry ────────────────────┘
 * </pre>
 *
 * <p>A topic's keys name its point, and each log's end tells how far an earlier attempt has come.
 */
package io.ottla.broker.cli.restore.point;
