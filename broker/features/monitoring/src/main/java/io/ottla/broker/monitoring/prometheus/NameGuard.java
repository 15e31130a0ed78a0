package io.ottla.broker.monitoring.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import io.ottla.controller.configdef.Secret;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the names that logins and ACLs hide out of the metrics, unless a scraper shows the secret as its bearer token. The logins
 * of a listener do not fit here: the port has no TLS, and serves before the node knows its users.
 *
 * @param hidesNames false if each scraper sees the names
 * @param secret empty if no scraper can ask for the names
 */
public record NameGuard(boolean hidesNames, Secret secret) {
    public static final NameGuard NONE = new NameGuard(false, Secret.NONE);

    private static final String SCHEME = "Bearer ";
    private static final Set<String> LABELS_WITH_NAMES = Set.of("topic", "group", "user", "client_id", "owner");
    private static final String OTHERS = "(other)";

    enum Sight {
        NAMES,
        SUMS,
        /** The token is wrong. A page of sums would hide that mistake from the operator. */
        NOTHING
    }

    /** @param authorization the request's header, or null */
    Sight sightOf(String authorization) {
        if (!hidesNames) {
            return Sight.NAMES;
        }
        String expected = secret.value().strip();
        if (expected.isEmpty()
                || authorization == null
                || !authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return Sight.SUMS;
        }
        byte[] shown = authorization.substring(SCHEME.length()).strip().getBytes(UTF_8);
        return MessageDigest.isEqual(shown, expected.getBytes(UTF_8)) ? Sight.NAMES : Sight.NOTHING;
    }

    /** Joins the series that differ only in names, so that alerts still work. Ages give their highest, all else its sum. */
    static List<Sample> withoutNames(List<Sample> samples) {
        Map<MetricName, Sample> joined = new LinkedHashMap<>();
        for (Sample sample : samples) {
            Map<String, String> labels = new HashMap<>(sample.name().labels());
            labels.replaceAll((label, value) -> LABELS_WITH_NAMES.contains(label) ? OTHERS : value);
            joined.compute(new MetricName(sample.name().name(), labels), (name, before) -> join(name, before, sample));
        }
        return List.copyOf(joined.values());
    }

    /** @param before null for the first series */
    private static Sample join(MetricName name, Sample before, Sample next) {
        return switch (next) {
            case Sample.Count count ->
                new Sample.Count(name, count.sum() + (before instanceof Sample.Count known ? known.sum() : 0));
            case Sample.Level level
            when before instanceof Sample.Level known ->
                new Sample.Level(
                        name,
                        name.name().endsWith("_ms")
                                ? Math.max(known.value(), level.value())
                                : known.value() + level.value());
            case Sample.Level level -> new Sample.Level(name, level.value());
            // No histogram has a label with names.
            case Sample.Distribution distribution -> new Sample.Distribution(name, distribution.values());
        };
    }
}
