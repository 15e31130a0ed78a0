/**
 * The work of {@code ottla move-check}. {@code ClusterSurvey} asks a running cluster for its {@code ClusterFacts}.
 * {@code MoveReport} gives them to the code that a start runs, and lists the refusals and warnings.
 */
package io.ottla.broker.cli.move;
