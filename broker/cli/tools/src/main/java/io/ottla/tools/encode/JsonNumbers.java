package io.ottla.tools.encode;

import io.ottla.broker.text.json.JsonSource;
import io.ottla.tools.command.FailedException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes the numbers of a JSON text that a program has rounded to doubles, and gives them their digits back. */
final class JsonNumbers {
    /** A program prints a double with at most this many significant digits. */
    private static final int DOUBLE_DIGITS_MAX = 17;

    /** A large number with fewer significant digits is more likely a round one than a rounded one. */
    private static final int SUSPECT_DIGITS_MIN = 15;

    private static final double EXACT_MAX = 0x1p53;

    /** Other numbers stay as they are, since their exact value would take long to compute. */
    private static final Pattern OF_USUAL_SIZE =
            Pattern.compile("-?\\d{1,500}(?:\\.\\d{1,500})?(?:[eE][-+]?\\d{1,4})?");

    private record Token(String path, int start, String text, BigDecimal exact, double asDouble) {
        boolean hasValueOf(Token other) {
            return exact.compareTo(other.exact) == 0;
        }

        int digits() {
            return exact.stripTrailingZeros().precision();
        }

        boolean looksRounded() {
            return Math.abs(asDouble) >= EXACT_MAX
                    && digits() >= SUSPECT_DIGITS_MIN
                    && digits() <= DOUBLE_DIGITS_MAX
                    && text.matches("-?\\d+");
        }
    }

    /**
     * @param rounded a number that has got its digits back
     * @param suspect a number that looks rounded, and that the original lacks
     */
    record Restored(String json, Optional<String> rounded, Optional<String> suspect) {}

    private final String json;
    private final List<Token> tokens = new ArrayList<>();
    private final Map<String, Token> byPath = new HashMap<>();
    private final Map<Double, List<Token>> byDouble = new HashMap<>();

    JsonNumbers(String json) {
        this.json = json;
        for (JsonSource.WrittenNumber number : JsonSource.numbers(json)) {
            if (OF_USUAL_SIZE.matcher(number.text()).matches()) {
                add(number.pointer(), number.start(), number.text());
            }
        }
    }

    private void add(String path, int start, String text) {
        Token token = new Token(path, start, text, new BigDecimal(text), Double.parseDouble(text));
        tokens.add(token);
        byPath.put(path, token);
        byDouble.computeIfAbsent(token.asDouble(), first -> new ArrayList<>()).add(token);
    }

    /** Returns a large whole number that a program may have printed for a double. */
    Optional<String> anyRounded() {
        return tokens.stream().filter(Token::looksRounded).map(Token::text).findFirst();
    }

    /** Tells if a large number has more digits than a program prints for a double. */
    boolean hasUnrounded() {
        return tokens.stream()
                .anyMatch(token -> Math.abs(token.asDouble()) >= EXACT_MAX
                        && Double.isFinite(token.asDouble())
                        && BigDecimal.valueOf(token.asDouble()).compareTo(token.exact()) != 0);
    }

    boolean isEmpty() {
        return tokens.isEmpty();
    }

    /** Gives each number that is a rounded number of the original its former text. */
    Restored restoredFrom(JsonNumbers original) {
        Map<Double, Sources> sources = new HashMap<>();
        original.byDouble.forEach((asDouble, alike) -> sources.put(asDouble, sourcesOf(alike)));
        StringBuilder restored = new StringBuilder();
        Optional<String> rounded = Optional.empty();
        Optional<String> suspect = Optional.empty();
        int at = 0;
        for (Token token : tokens) {
            Sources alike = token.digits() > DOUBLE_DIGITS_MAX ? null : sources.get(token.asDouble());
            Token source = alike == null ? token : alike.sourceOf(token, original.byPath.get(token.path()));
            if (alike == null && token.looksRounded()) {
                suspect = Optional.of(token.text());
            } else if (!source.hasValueOf(token)) {
                rounded = Optional.of(source.text());
            }
            restored.append(json, at, token.start()).append(source.text());
            at = token.start() + token.text().length();
        }
        return new Restored(restored.append(json, at, json.length()).toString(), rounded, suspect);
    }

    private Sources sourcesOf(List<Token> alike) {
        Map<BigDecimal, Token> distinct = new LinkedHashMap<>();
        alike.forEach(token -> distinct.putIfAbsent(token.exact().stripTrailingZeros(), token));
        boolean areInPlace = alike.stream()
                .allMatch(token -> byPath.containsKey(token.path())
                        && byPath.get(token.path()).asDouble() == token.asDouble());
        return new Sources(List.copyOf(distinct.values()), areInPlace);
    }

    /**
     * The original's numbers that round to the same double, such as consecutive ids.
     *
     * @param areInPlace true if the edited text has that double at each of their paths
     */
    private record Sources(List<Token> distinct, boolean areInPlace) {
        /** @param atSamePath may be null */
        Token sourceOf(Token edited, Token atSamePath) {
            boolean hasStayed = atSamePath != null && atSamePath.asDouble() == edited.asDouble();
            if (hasStayed && (areInPlace || distinct.size() == 1)) {
                return atSamePath;
            }
            if (distinct.size() > 1) {
                throw new FailedException("the number " + edited.text() + " may be "
                        + distinct.get(0).text() + " or "
                        + distinct.get(1).text() + ", rounded by a program such as jq 1.6; edit the line with a"
                        + " program that keeps all digits");
            }
            return distinct.getFirst().hasValueOf(edited) ? edited : distinct.getFirst();
        }
    }
}
