package io.ottla.broker.text.option.profile;

import java.util.Optional;

/**
 * What a command line says about the cluster to ask.
 *
 * @param profile the value of {@code --profile}
 * @param hasAddress true with an option such as {@code --bootstrap-server}
 * @param hasSettings true with an option such as {@code --command-config}
 */
public record ClusterOptions(Optional<String> profile, boolean hasAddress, boolean hasSettings) {}
