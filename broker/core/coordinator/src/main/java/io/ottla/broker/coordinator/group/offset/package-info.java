/** Committed offsets: how they are committed, read, deleted and expired. The group decides which clients may commit. */
package io.ottla.broker.coordinator.group.offset;
