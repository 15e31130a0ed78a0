/** The APIs by which other brokers read and change the states of share partitions. They work at any {@code share.version}. */
package io.ottla.broker.api.sharestate;
