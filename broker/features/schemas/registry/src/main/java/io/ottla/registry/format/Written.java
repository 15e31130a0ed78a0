package io.ottla.registry.format;

import java.util.Optional;

/**
 * The bytes for one value of JSON.
 *
 * @param doubt sentences on why a reader may get another value than the user has meant
 */
public record Written(byte[] bytes, Optional<String> doubt) {}
