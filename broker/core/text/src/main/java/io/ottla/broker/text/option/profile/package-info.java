/**
 * Reads the file of profiles, and chooses the profile for a command. Ottla's commands and Kafka's tools run on different
 * class paths, and both use this package.
 */
package io.ottla.broker.text.option.profile;
