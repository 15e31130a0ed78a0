/**
 * The work of {@code ottla backup}. It is a client of the cluster, so brokers store nothing for it.
 *
 * <pre>
 *   cluster ──Fetch──► save ──► store ──► restore ──Produce──► cluster
 *                                 ▲
 *                              upkeep: lists, validates, repacks and prunes
 * </pre>
 *
 * <p>{@code format} has the stored values, and {@code job} the time, the retries and the report of a command. The restore
 * lies in {@code cli.restore}. A command keeps a few numbers for each partition in memory, and two packs. The indexes are
 * read one by one.
 */
package io.ottla.broker.cli.backup;
