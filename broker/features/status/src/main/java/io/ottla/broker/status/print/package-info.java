/** Prints a cluster's status as text and as JSON, with commands that a shell takes as they stand. */
package io.ottla.broker.status.print;
