package io.ottla.broker.text;

import java.util.Collection;
import java.util.stream.Collectors;

/** Lists names in a sentence. */
public final class Names {
    private static final int SHOWN_MAX = 20;

    private Names() {}

    public static String shown(Collection<String> names) {
        String first = names.stream().limit(SHOWN_MAX).map(Words::name).collect(Collectors.joining(", "));
        return names.size() > SHOWN_MAX ? first + ", and " + (names.size() - SHOWN_MAX) + " more" : first;
    }
}
