/** The APIs of Raft, by which the controllers elect a leader, copy the metadata log and change the voters. */
package io.ottla.broker.api.quorum;
