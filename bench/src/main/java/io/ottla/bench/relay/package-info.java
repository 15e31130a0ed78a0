/** A distance between nodes on one machine, which needs no rights and no support by the kernel. */
package io.ottla.bench.relay;
