/** The topology of a streams group, and the tasks and internal topics that follow from it. */
package io.ottla.broker.coordinator.group.streams.topology;
