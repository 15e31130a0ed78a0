/**
 * The five APIs by which brokers ask share coordinators. They have one shape: a group, its topics, and a command or an
 * answer for each partition. Each has a class that translates its messages, for the sender and for the receiver.
 */
package io.ottla.broker.coordinator.share.message;
