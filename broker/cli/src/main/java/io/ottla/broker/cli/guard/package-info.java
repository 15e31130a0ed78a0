/**
 * Reads what a command line of Kafka's tools would change, for {@code ottla topics}, {@code groups} and {@code configs}.
 * The rules are those of the short forms, in {@code cli.manage}. Nothing here changes a cluster: the tool does that
 * afterwards.
 *
 * <p>The check and the change are two steps. So {@code topics --delete} may take a topic that was created in between,
 * while the short form {@code topics delete} deletes by id.
 */
package io.ottla.broker.cli.guard;
