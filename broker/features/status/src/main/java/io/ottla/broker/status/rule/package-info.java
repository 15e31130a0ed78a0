/**
 * The rules that lead from the facts about a cluster to findings. They are pure, and find nothing where a fact is
 * unknown. {@code Status} applies all rules for a cluster's health, and {@code StopCheck} those for the stop of a node.
 */
package io.ottla.broker.status.rule;
