/**
 * The work of {@code ottla move-check}. {@code ClusterSurvey} asks a running cluster for its {@code ClusterFacts}.
 * {@code MoveReport} gives them to the code that a start runs, and lists the refusals and warnings. It adds the
 * {@code Finding}s of three more checks: {@code ClusterHealth} tells by the rules of {@code ottla status} if all nodes
 * are there, {@code NodeCheck} if a file fits the node that runs, and {@code StoreCheck} if the file leads to the remote
 * records.
 */
package io.ottla.broker.cli.move;
