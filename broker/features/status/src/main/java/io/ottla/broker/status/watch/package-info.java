/**
 * The findings of {@code ottla status} for the metrics. A scrape of any broker leads to one survey for the whole cluster.
 *
 * <pre>
 *   scrape ──► ClusterFindings ──► CountsField ──► the running broker with the lowest id that answers
 *                                                    KeptSurvey ──► OwnSurvey ──► Survey ──► Status
 * </pre>
 *
 * <p>A broker loads none of this until a scrape asks. The broker that surveys needs no metrics endpoint of its own.
 */
package io.ottla.broker.status.watch;
