/** The broker as a producer: it chooses partitions for its own records, and sends them to their leaders. */
package io.ottla.broker.data.append;
