/** The parts of a search that need no broker: conditions on fields, the place where it goes on, and its pace. */
package io.ottla.broker.observe.console.search;
