/** The console's view of hot partitions, with their keys and clients. The package {@code observe.hot} finds them. */
package io.ottla.broker.observe.console.heat;
