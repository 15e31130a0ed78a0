/**
 * The work of {@code ottla move-check}. {@code ClusterSurvey} asks a running cluster for its {@code ClusterFacts}.
 * {@code MoveReport} gives them to the code that a start runs, and lists the refusals and warnings. It adds the
 * {@code Finding}s of three more checks: {@code ClusterHealth} tells by the rules of {@code ottla status} if all nodes
 * are there, {@code NodeCheck} if a file fits the node that runs, and {@code StoreCheck} if the file leads to the remote
 * records.
 *
 * <p>The check fails closed: all that Ottla would not act on is an obstacle, unless a list says why it is harmless.
 * {@code StoredSettings} and {@code StoredRules} judge the stored settings, ACLs and quotas. {@code MetadataLogCheck}
 * reads the node's own metadata log, and {@code JvmCheck} the options of Kafka's process.
 */
package io.ottla.broker.cli.move;
