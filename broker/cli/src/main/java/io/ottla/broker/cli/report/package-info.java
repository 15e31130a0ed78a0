/**
 * The archive of {@code ottla report}, which strangers will read. Each part passes a list of what may go in.
 *
 * <pre>
 *   ClusterParts ── settings ──► SettingLines ─┐
 *   the node's file ───────────► SettingLines ─┤
 *   MetricsPage ───────────────────────────────┼──► Archive
 *   RecentLog ─────────────────► LogFilter ────┘
 * </pre>
 *
 * <p>Free text cannot be listed. So the log's messages and the causes of missing parts also pass the {@link Censor}.
 */
package io.ottla.broker.cli.report;
