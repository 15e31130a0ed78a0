package io.ottla.registry.format;

import java.util.List;

/**
 * The names that tie a schema's text to others, as in {@link Source.Import}.
 *
 * @param defined those that the text gives itself and its parts, with its own first
 * @param needed those that it uses, and that are neither defined in it nor built in
 */
public record Outline(List<String> defined, List<String> needed) {}
