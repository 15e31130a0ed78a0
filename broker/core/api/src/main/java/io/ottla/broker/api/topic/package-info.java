/** The APIs that create and delete topics, elect leaders, and reassign partitions. */
package io.ottla.broker.api.topic;
