package io.ottla.broker.config;

import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.broker.text.Typos;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A key of a single listener: {@code listener.name.<listener>.<key>} or {@code
 * listener.name.<listener>.<mechanism>.<key>}.
 *
 * @param scope the listener, with the mechanism if there is one
 * @param general the known key at the end
 */
record ListenerKey(String scope, String general) {
    static final String PREFIX = "listener.name.";

    static String prefix(String listener) {
        return PREFIX + listener.toLowerCase(Locale.ROOT) + ".";
    }

    /** Returns empty if the key is not a listener's, or has no known key at its end. */
    static Optional<ListenerKey> parse(String key) {
        int dot = key.startsWith(PREFIX) ? key.indexOf('.', PREFIX.length()) : -1;
        while (dot >= 0) {
            if (UnknownKeys.isGeneral(key.substring(dot + 1))) {
                return Optional.of(new ListenerKey(key.substring(PREFIX.length(), dot), key.substring(dot + 1)));
            }
            dot = key.indexOf('.', dot + 1);
        }
        return Optional.empty();
    }

    /** True if the key begins with this listener's prefix, whatever separators the listener's name has there. */
    static boolean isFor(String listener, String key) {
        return dotted(key).startsWith(dotted(prefix(listener)));
    }

    /** The key without the prefix of a listener. */
    static String generalOf(String key) {
        return key.startsWith(PREFIX) ? parse(key).map(ListenerKey::general).orElse(key) : key;
    }

    /**
     * Spells this key for one of the listeners, whatever capitals and separators its scope has: {@code
     * sasl.ssl.scram.sha.256} becomes {@code sasl_ssl.scram-sha-256}. Returns empty if it fits none of them.
     */
    Optional<String> speltFor(Collection<String> listeners) {
        boolean mayHaveMechanism = (general.startsWith("sasl.") && !general.equals("sasl.enabled.mechanisms"))
                || general.equals("connections.max.reauth.ms");
        List<String> prefixes = new ArrayList<>();
        for (String listener : listeners) {
            prefixes.add(prefix(listener));
            if (mayHaveMechanism) {
                Stream.of(SaslMechanism.values())
                        .forEach(mechanism -> prefixes.add(prefix(listener) + mechanism.keyName() + "."));
            }
        }
        String own = prefix(scope);
        return prefixes.contains(own)
                ? Optional.of(own + general)
                : prefixes.stream()
                        .filter(prefix -> dotted(prefix).equals(dotted(own)))
                        .findFirst()
                        .map(prefix -> prefix + general);
    }

    /** True if the scope begins with the name of this listener, or with a typing error for it. */
    boolean resembles(String listener) {
        String name = dotted(listener.toLowerCase(Locale.ROOT));
        String written = dotted(scope.toLowerCase(Locale.ROOT).split("\\.", 2)[0]);
        // Two wrong letters are too many: they turn "internal" into "external".
        return Typos.count(written, name) <= 1
                || Arrays.equals(
                        written.chars().sorted().toArray(),
                        name.chars().sorted().toArray());
    }

    private static String dotted(String text) {
        return text.replace('_', '.').replace('-', '.');
    }
}
