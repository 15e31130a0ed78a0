/** The three nodes of a soak, with the means to harm and to watch them. */
package io.ottla.bench.soak.cluster;
