/** Kafka's clients and tools before and after {@code ottla backup restore}, with SeaweedFS as the store. */
package io.ottla.compat.backup;
