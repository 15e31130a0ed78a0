/**
 * Values that are read only when Prometheus asks for the metrics: the process, the data folders, topics and groups. A
 * broker without the metrics endpoint loads none of these classes.
 *
 * <pre>
 *   scrape ──► {@link io.ottla.broker.monitoring.scrape.ScrapedValues}
 *                ├─ ProcessValues                      this process; read by the scrape itself
 *                ├─ BackgroundReading ─► FolderValues  data folders, and the partitions that this broker leads
 *                └─ BackgroundReading ─► GroupValues   groups that this broker coordinates
 * </pre>
 *
 * <p>A disk or another broker may answer slowly, so each {@code BackgroundReading} has its own thread. A scrape waits
 * only briefly for new values. Then it shows the previous values.
 *
 * <p>{@link io.ottla.broker.metrics.Ranking} limits the number of series. Topics beyond the limit share a series, and so
 * do groups.
 */
package io.ottla.broker.monitoring.scrape;
