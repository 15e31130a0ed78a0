/** The APIs of streams groups (KIP-1071). The handlers check rights, and the group's coordinator answers. */
package io.ottla.broker.api.streams;
