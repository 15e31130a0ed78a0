/**
 * Reads what a command line of Kafka's tools would change, for {@code ottla topics}, {@code groups} and {@code configs}.
 * The rules are those of the short forms, in {@code cli.manage}. Nothing here changes a cluster: the tool does that
 * afterwards.
 */
package io.ottla.broker.cli.guard;
