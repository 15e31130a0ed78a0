/** The gauges and log lines about the health of a broker and its cluster. Each node has them, with or without the metrics endpoint. */
package io.ottla.broker.control.health;
