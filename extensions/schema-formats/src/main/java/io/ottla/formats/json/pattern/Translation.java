package io.ottla.formats.json.pattern;

import static io.ottla.formats.json.pattern.BacktrackingEngine.TICK;

import io.ottla.registry.format.Limits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns a pattern of ECMAScript into the syntax of RE2/J and of the JDK. It also takes the flags, anchors and named
 * groups that generators copy from Python and Java.
 */
final class Translation {
    private static final long SIZE_MAX = 1L << 30;

    private static final Pattern QUANTIFIER = Pattern.compile("(?:[*+?]|\\{(\\d{1,9})(?:,(\\d{0,9}))?})([?+]?)");
    private static final Pattern ASSERTION = Pattern.compile("[$^]|\\\\[bBAzZ]");
    private static final Pattern BACKREFERENCE = Pattern.compile("\\\\([1-9]\\d?)|\\\\k<(\\w+)>|\\(\\?P=(\\w+)\\)");
    private static final Pattern FLAGS = Pattern.compile("\\(\\?([imsu]+)\\)");
    private static final Pattern GROUP = Pattern.compile("\\((?:\\?P?<(\\w+)>|(\\?(?:<?[=!]|>|[imsu-]*:)))?");

    private final Cursor cursor;
    private final StringBuilder forRe2 = new StringBuilder();
    private final StringBuilder forJdk = new StringBuilder();
    private final Map<String, Integer> groupNumbers = new HashMap<>();
    private final Set<Character> flags = new HashSet<>();
    private final long size;
    private int groups;
    private boolean isRegular = true;
    private boolean looksAhead;

    Translation(String source) {
        cursor = new Cursor(source);
        size = alternatives(0);
        if (!cursor.isAtEnd()) {
            throw cursor.fault("A ')' has no '('");
        }
    }

    String forRe2() {
        return forRe2.toString();
    }

    String forJdk() {
        return forJdk.toString();
    }

    /** About the number of instructions in RE2/J. */
    long size() {
        return size;
    }

    /** Tells if RE2/J may get the pattern. It never gets flags, since it can hang while it folds the case of letters. */
    boolean isRegular() {
        return isRegular;
    }

    /** Tells if an anchor depends on the characters after it. */
    boolean looksAhead() {
        return looksAhead;
    }

    private long alternatives(int depth) {
        if (depth > Limits.NESTING_MAX) {
            throw cursor.fault("It has more than " + Limits.NESTING_MAX + " levels");
        }
        long sum = 1;
        forJdk.append(TICK);
        while (!cursor.isAtEnd() && !cursor.sees(")")) {
            if (cursor.skip("|")) {
                emit("|", "|" + TICK);
                sum++;
            } else if (!takeFlags()) {
                sum += quantified(atom(depth));
            }
        }
        return Math.min(sum, SIZE_MAX);
    }

    private boolean takeFlags() {
        Optional<Matcher> given = cursor.take(FLAGS);
        given.ifPresent(match -> {
            match.group(1).chars().forEach(flag -> flags.add((char) flag));
            emitIrregular(match.group());
        });
        return given.isPresent();
    }

    private long atom(int depth) {
        if (cursor.take(QUANTIFIER).isPresent()) {
            throw cursor.fault("A quantifier has nothing to repeat");
        }
        return cursor.take(ASSERTION)
                .map(this::assertion)
                .or(() -> cursor.take(BACKREFERENCE).map(this::backreference))
                .or(() -> cursor.take(GROUP).map(opening -> group(opening, depth)))
                .orElseGet(this::characters);
    }

    private long assertion(Matcher given) {
        String anchor = switch (given.group()) {
            case "$" -> flags.contains('m') ? "$" : "\\z";
            case "\\Z" -> "\\z";
            default -> given.group();
        };
        looksAhead |= !anchor.equals("^") && !anchor.equals("\\A");
        emit(anchor, "(?:" + TICK + anchor + ")");
        return 1;
    }

    private long backreference(Matcher given) {
        String name = given.group(2) == null ? given.group(3) : given.group(2);
        if (name != null && !groupNumbers.containsKey(name)) {
            throw cursor.fault("No group has the name " + name);
        }
        emitIrregular("(?:" + TICK + "\\" + (name == null ? given.group(1) : groupNumbers.get(name)) + ")");
        return 1;
    }

    private long group(Matcher opening, int depth) {
        String kind = opening.group(2);
        if (kind == null) {
            groups++;
            Optional.ofNullable(opening.group(1)).ifPresent(name -> groupNumbers.put(name, groups));
            emit("(?:", "(");
        } else if (kind.equals("?:")) {
            emit("(?:", "(?:");
        } else {
            emitIrregular("(" + kind);
        }
        long inner = alternatives(depth + 1);
        if (!cursor.skip(")")) {
            throw cursor.fault("A '(' has no ')'");
        }
        emit(")", ")");
        return inner;
    }

    private long characters() {
        Characters dot = flags.contains('s') ? Characters.same(".") : Characters.IN_LINE;
        Characters next = cursor.skip(".") ? dot : Characters.read(cursor);
        emit(next.forRe2(), next.forJdk());
        return next.size();
    }

    private long quantified(long atomSize) {
        Optional<Matcher> given = cursor.take(QUANTIFIER);
        if (given.isEmpty()) {
            return atomSize;
        }
        Matcher quantifier = given.get();
        isRegular &= !quantifier.group(3).equals("+");
        emit(quantifier.group(), quantifier.group() + TICK);
        long repeats = Math.max(count(quantifier.group(1)), count(quantifier.group(2)));
        return Math.min((atomSize + 1) * repeats, SIZE_MAX);
    }

    private static long count(String digits) {
        return digits == null || digits.isEmpty() ? 1 : Math.max(1, Long.parseLong(digits));
    }

    private void emit(String re2, String jdk) {
        forRe2.append(re2);
        forJdk.append(jdk);
    }

    private void emitIrregular(String jdk) {
        isRegular = false;
        forJdk.append(jdk);
    }
}
