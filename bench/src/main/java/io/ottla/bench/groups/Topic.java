package io.ottla.bench.groups;

/** A topic for which groups commit offsets. */
record Topic(String name, int partitions) {}
