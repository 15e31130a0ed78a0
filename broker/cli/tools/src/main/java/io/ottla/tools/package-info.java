/** Runs Kafka's command line tools, makes them start faster, and collects the licenses of libraries. Used by {@code bin/ottla}. */
package io.ottla.tools;
