package io.ottla.bridge;

import java.util.Optional;

/**
 * A principal on its way to or from a plug-in.
 *
 * @param built the object that a principal builder has made. It may carry more than a name, such as a token
 */
public record Identity(String type, String name, boolean byToken, Optional<Object> built) {}
