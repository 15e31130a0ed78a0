/**
 * Shows the schema registry in the console: its subjects, and keys and values as JSON and from JSON. Its classes are
 * loaded only if {@code ottla.schemas.listener} is set.
 *
 * <p>The facts come from this node's image of the registry, and not from a request to a broker. So {@code SchemaSight}
 * applies the rule of the registry's own API: a subject needs DESCRIBE on its topic.
 */
package io.ottla.broker.console.schema;
