/**
 * The limits of teams. A {@link io.ottla.controller.team.Team} owns the topics with a prefix, and is stored as a setting
 * of all brokers. Kafka and earlier releases keep such a setting without reading it, and only a user with AlterConfigs on
 * the cluster can change it.
 *
 * <pre>
 *   ottla.team.pay.={"owner":"payments","maxPartitions":200,"maxBytes":500000000000,"minReplicas":3}
 * </pre>
 *
 * <p>A team's use is stored nowhere, and follows from the metadata. So a new controller needs nothing from the former
 * one. Each command that can raise a use asks a {@link io.ottla.controller.team.TeamLedger}.
 */
package io.ottla.controller.team;
