/**
 * Gathers the facts about a cluster of Ottla or Kafka, as a client and in the user's name. It changes nothing.
 *
 * <pre>
 *   Entry          any broker    which brokers there are
 *   at once:
 *     TopicSurvey  that broker   partitions, and the settings of topics
 *     Survey       that broker   the quorum, and moves; it forwards both to the active controller
 *     BrokerVisit  each broker   its signs, data folders, transactions, groups and their offsets
 *   then, at once:
 *     LagSurvey    each leader   the ends of partitions, and the age of waiting records
 *     FlushSurvey  each broker   its default for flushes
 *   or, for a stop:
 *     AgreedReplicas  each broker   its offset in the metadata log; then the newest, the replicas in sync
 * </pre>
 *
 * <p>Each task has a thread and a connection of its own, and the second round leaves out silent brokers. So any number
 * of nodes that hang cost one timeout.
 */
package io.ottla.broker.status.survey;
