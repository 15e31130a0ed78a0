/**
 * Reads and writes the file of profiles for {@code ottla profile}. No other command reads it in Java: the launcher turns
 * a profile into the options {@code --bootstrap-server} and {@code --command-config}, for Kafka's tools as well.
 */
package io.ottla.broker.cli.profile;
