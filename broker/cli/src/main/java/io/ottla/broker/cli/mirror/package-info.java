/** The steps of {@code ottla mirror}. All their state is in the cluster, so each command can be repeated at any point. */
package io.ottla.broker.cli.mirror;
