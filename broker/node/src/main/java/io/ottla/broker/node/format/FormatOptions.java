package io.ottla.broker.node.format;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The options of {@code ottla format}.
 *
 * @param clusterId any text
 * @param features the levels of some features; the release sets the levels of all other features
 * @param release a release of Kafka, such as {@code 4.3}; empty for the latest
 * @param ignoreFormatted leaves formatted folders as they are, instead of failing
 * @param users the users that can log in by SCRAM from the first start on
 */
public record FormatOptions(
        Path config,
        String clusterId,
        FirstVoters voters,
        Map<String, String> features,
        Optional<String> release,
        boolean ignoreFormatted,
        List<FirstUser> users) {

    /** Options without users. */
    public FormatOptions(
            Path config,
            String clusterId,
            FirstVoters voters,
            Map<String, String> features,
            Optional<String> release,
            boolean ignoreFormatted) {
        this(config, clusterId, voters, features, release, ignoreFormatted, List.of());
    }
}
