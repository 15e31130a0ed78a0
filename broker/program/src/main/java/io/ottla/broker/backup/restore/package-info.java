/**
 * {@code ottla backup restore}. A restored topic is a mirror that this command feeds:
 *
 * <pre>
 *   choose a point ─► ACLs ─► create the topics ─► send the packs ─► groups' offsets ─► promote
 *                             └──────── producers are told to retry ────────────────────┘
 * </pre>
 *
 * <p>The command stores no progress. A topic's keys name its point, and each log's end tells how far it has come.
 */
package io.ottla.broker.backup.restore;
