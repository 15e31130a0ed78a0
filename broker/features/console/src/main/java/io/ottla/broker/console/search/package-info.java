/** The parts of a search that need no broker: the place where it goes on, and its pace. */
package io.ottla.broker.console.search;
