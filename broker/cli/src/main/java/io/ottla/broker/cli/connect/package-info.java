/** Connects commands to the brokers of any cluster, with the TLS and the login of {@code --command-config}. */
package io.ottla.broker.cli.connect;
