package io.ottla.bench.crowd;

/** Takes the results of one case on one program. */
@FunctionalInterface
interface Report {
    void add(String name, double value);
}
