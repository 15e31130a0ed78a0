/**
 * Turns a new cluster of three nodes into one in its third year. The running cluster creates the topics and holds the
 * elections, so its metadata is its own. The records are written straight into the folders of the stopped nodes.
 */
package io.ottla.bench.aged;
