/**
 * Measures three nodes with thousands of clients that act at once. Each client is a virtual thread with a connection of
 * its own. {@code bench/crowd} runs it.
 */
package io.ottla.bench.crowd;
