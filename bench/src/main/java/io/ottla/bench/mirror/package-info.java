/** Compares Ottla's mirrors with MirrorMaker 2 into Kafka. */
package io.ottla.bench.mirror;
