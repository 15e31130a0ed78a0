/**
 * Moves replicas through the admin protocol, for the commands and for a cluster that fills new brokers by itself. All
 * state is in the cluster's metadata, so another process can go on at any point.
 *
 * <pre>
 *   image ──► Newcomers, Calm ──► Filler ──┐
 *                                          ├──► Snapshot, Throttle, Cordon ──► ClusterAdmin ──► BrokerCalls
 *             ottla balance, ottla drain ──┘
 * </pre>
 */
package io.ottla.broker.control.balance;
