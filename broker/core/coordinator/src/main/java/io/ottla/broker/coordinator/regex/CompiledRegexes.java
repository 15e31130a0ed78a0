package io.ottla.broker.coordinator.regex;

import io.ottla.broker.text.ClientRegex;
import java.util.LinkedHashMap;

/**
 * The compiled forms of the expressions that were used last. One may take a megabyte, so a waiting search keeps none of
 * its own. Owned by the thread of a {@link RegexQueue}.
 */
final class CompiledRegexes {
    private static final int KEPT_MAX = 8;

    private final LinkedHashMap<String, ClientRegex> byText = new LinkedHashMap<>();

    boolean has(String regex) {
        return byText.containsKey(regex);
    }

    ClientRegex of(String regex) throws ClientRegex.Unusable {
        ClientRegex compiled = has(regex) ? byText.get(regex) : ClientRegex.of(regex);
        byText.putLast(regex, compiled);
        if (byText.size() > KEPT_MAX) {
            byText.pollFirstEntry();
        }
        return compiled;
    }

    void clear() {
        byText.clear();
    }
}
