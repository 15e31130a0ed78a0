/**
 * {@code ottla produce} and {@code ottla consume}. They run the parts of Kafka's console tools with a client of our own
 * making, so that a refusal ends in exit code 1, and so that reading needs no group. Kafka's classes for this are not
 * public, and are called by reflection.
 */
package io.ottla.tools.shortname;
