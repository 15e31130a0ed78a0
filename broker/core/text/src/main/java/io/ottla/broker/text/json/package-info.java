/**
 * Typed views over the tokens of Jackson's streaming parser and generator.
 *
 * <ul>
 *   <li>{@link io.ottla.broker.text.json.Json} reads a text into maps and lists, and {@link
 *       io.ottla.broker.text.json.JsonFields} reads their fields by type.
 *   <li>{@link io.ottla.broker.text.json.JsonSource} returns the parts of a text as they are written.
 *   <li>{@link io.ottla.broker.text.json.JsonObject} writes ASCII, and {@link io.ottla.broker.text.json.CompactJson} UTF-8.
 * </ul>
 *
 * A node without further features starts without this package, since loading Jackson takes time.
 */
package io.ottla.broker.text.json;
