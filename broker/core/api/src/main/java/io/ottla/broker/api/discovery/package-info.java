/**
 * The APIs by which clients learn about the cluster: its versions, the addresses of its brokers, the leaders of
 * partitions, and the coordinators. A missing topic is created here when a client needs it.
 */
package io.ottla.broker.api.discovery;
