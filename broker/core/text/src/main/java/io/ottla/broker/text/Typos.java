package io.ottla.broker.text;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the name that a user has misspelt. */
public final class Typos {
    private static final int MAX = 2;
    private static final int BEGINNING_LENGTH_MIN = 4;

    private Typos() {}

    /** The name with the fewest typos, unless all have more than two. */
    public static Optional<String> closest(String given, Stream<String> names) {
        return names.filter(name -> count(given, name) <= MAX).min(Comparator.comparingInt(name -> count(given, name)));
    }

    /** Returns {@code " (did you mean NAME?)"} if a name is close to the typed one or begins with it; else nothing. */
    public static String suggestion(String typed, Stream<String> names) {
        // Among names that are equally close, one with the same first letter wins.
        List<String> all = names.sorted(Comparator.comparing(name -> !name.regionMatches(0, typed, 0, 1)))
                .toList();
        return closest(typed, all.stream())
                .or(() -> all.stream()
                        .filter(name -> typed.length() >= BEGINNING_LENGTH_MIN && name.startsWith(typed))
                        .findFirst())
                .map(meant -> " (did you mean " + meant + "?)")
                .orElse("");
    }

    /** The number of letters to change, add or remove to turn one text into the other. */
    public static int count(String from, String to) {
        if (Math.abs(from.length() - to.length()) > MAX) {
            return Integer.MAX_VALUE;
        }
        int[] row = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
