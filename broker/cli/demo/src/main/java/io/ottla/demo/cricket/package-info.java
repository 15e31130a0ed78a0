/**
 * A simple model of cricket: teams, balls, scores and statistics.
 *
 * <p>The package does no I/O. A match is simulated from a seed as a list of balls. Scores and statistics are computed
 * ball by ball, so all readers of the same balls in the same order get the same score.
 */
package io.ottla.demo.cricket;
