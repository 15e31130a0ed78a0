package io.ottla.bench.soak.history;

/**
 * An event with its place in the history.
 *
 * @param line the number of the line, from 1
 * @param timeMs the time since the history began, by a steady clock
 */
public record Entry(long line, long timeMs, Event event) {}
