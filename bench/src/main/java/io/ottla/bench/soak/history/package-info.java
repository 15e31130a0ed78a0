/** The history of a soak: all that its clients did and saw, as a file with one event on each line. */
package io.ottla.bench.soak.history;
