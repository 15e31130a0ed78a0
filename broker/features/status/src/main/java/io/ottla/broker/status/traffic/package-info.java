/**
 * The accounting of traffic by user and client id. A broker loads it only with
 * {@code ottla.traffic.accounting.enable=true}.
 *
 * <pre>
 *   I/O loops            TrafficAccounts
 *   a tally each ──take──► a tally for each reader ─┬─► a scrape      TrafficValues, by TrafficRanking
 *                                                   ├─► OwnActivity   TrafficField, for the history of consoles
 *                                                   └─► last seconds  TrafficField, for ottla hot
 * </pre>
 *
 * <p>A request only adds to the tally of its own loop. Each reader gets all traffic since its own last reading, so the
 * readers do not disturb each other.
 */
package io.ottla.broker.status.traffic;
