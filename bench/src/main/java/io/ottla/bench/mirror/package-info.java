/** Compares Ottla's mirrors and backups with MirrorMaker 2 into Kafka. */
package io.ottla.bench.mirror;
