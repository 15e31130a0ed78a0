/**
 * Turns a new cluster of three nodes into one in its third year. The running cluster creates the topics and holds the
 * elections, so its metadata is its own. The records are written straight into the folders of the stopped nodes.
 *
 * <p>Each log has 72 leader epochs. Of the bytes, 30 % are in compacted logs that were moved, and 5 % in transactions,
 * of which a quarter are aborted. {@code VolumeTest} lets Kafka serve such directories.
 */
package io.ottla.bench.aged;
