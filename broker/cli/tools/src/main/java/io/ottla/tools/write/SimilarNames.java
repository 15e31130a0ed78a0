package io.ottla.tools.write;

import io.ottla.broker.text.Typos;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the topic that a new name may be a typo of. Names are compared word by word. Numbers and short words tell
 * siblings apart, such as {@code orders-1} and {@code orders-2}, or {@code orders-de} and {@code orders-dk}.
 */
final class SimilarNames {
    private static final Pattern WORD = Pattern.compile("\\d+|[A-Z]?[a-z]+|[A-Z]+(?![a-z])");

    // The lengths from which a word may have swapped letters, one typo, and two typos.
    private static final int SWAP_LENGTH_MIN = 3;
    private static final int ONE_TYPO_LENGTH_MIN = 4;
    private static final int TWO_TYPOS_LENGTH_MIN = 8;

    private SimilarNames() {}

    static Optional<String> find(String name, Collection<String> existing) {
        List<String> words = wordsOf(name);
        return existing.stream()
                .filter(other -> !other.equals(name) && areSimilar(words, wordsOf(other)))
                .sorted()
                .findFirst();
    }

    private static List<String> wordsOf(String name) {
        return WORD.matcher(name)
                .results()
                .map(word -> word.group().toLowerCase(Locale.ROOT))
                .toList();
    }

    private static boolean areSimilar(List<String> one, List<String> other) {
        if (String.join("", one).equals(String.join("", other))) {
            return true;
        }
        if (one.size() != other.size()) {
            return false;
        }
        int[] differing = IntStream.range(0, one.size())
                .filter(at -> !one.get(at).equals(other.get(at)))
                .toArray();
        return differing.length == 1 && isTypo(one.get(differing[0]), other.get(differing[0]));
    }

    private static boolean isTypo(String one, String other) {
        if (Character.isDigit(one.charAt(0)) || Character.isDigit(other.charAt(0))) {
            return false;
        }
        int length = Math.max(one.length(), other.length());
        return switch (Typos.count(one, other)) {
            case 1 -> length >= ONE_TYPO_LENGTH_MIN;
            // Another first letter makes another word, as in "imported" and "exported".
            case 2 ->
                (length >= SWAP_LENGTH_MIN && Arrays.equals(lettersOf(one), lettersOf(other)))
                        || (length >= TWO_TYPOS_LENGTH_MIN && one.charAt(0) == other.charAt(0));
            default -> false;
        };
    }

    private static int[] lettersOf(String word) {
        return word.chars().sorted().toArray();
    }
}
