/** The threads, sockets and disk of a node, as its parts see them. The simulation replaces them all. */
package io.ottla.broker.part.machine;
