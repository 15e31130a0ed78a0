/** The tasks of streams groups, and the pure rules that share them out and hand them over. */
package io.ottla.broker.coordinator.group.streams.task;
