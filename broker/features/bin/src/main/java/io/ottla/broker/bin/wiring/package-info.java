/** Adds the bin to a broker. */
package io.ottla.broker.bin.wiring;
