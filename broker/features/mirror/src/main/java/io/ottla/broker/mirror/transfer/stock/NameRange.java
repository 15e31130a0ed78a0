package io.ottla.broker.mirror.transfer.stock;

import io.ottla.broker.text.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One name, or all that begin alike: the forms in which ACLs grant rights. Pure.
 *
 * @param isPrefix false if it is only this name
 */
public record NameRange(String text, boolean isPrefix) {
    /** The plain characters at the beginning of a pattern. A single dot in a name is meant as a dot. */
    private static final Pattern PLAIN = Pattern.compile("\\^?((?:(?:[^\\\\\\[({*+?^$]|\\\\\\W)(?![*+?{]))*+)");

    /** Returns ranges that hold all names that a regular expression matches, and maybe more. */
    public static List<NameRange> of(String pattern) {
        return alternativesOf(pattern).stream()
                .map(NameRange::around)
                .distinct()
                .toList();
    }

    private static List<String> alternativesOf(String pattern) {
        List<String> alternatives = new ArrayList<>();
        int start = 0;
        int depth = 0;
        for (int at = 0; at < pattern.length(); at++) {
            char each = pattern.charAt(at);
            if (each == '\\') {
                at++;
            } else if (each == '(' || each == '[') {
                depth++;
            } else if (each == ')' || each == ']') {
                depth--;
            } else if (each == '|' && depth == 0) {
                alternatives.add(pattern.substring(start, at));
                start = at + 1;
            }
        }
        alternatives.add(pattern.substring(start));
        return alternatives;
    }

    private static NameRange around(String alternative) {
        Matcher plain = PLAIN.matcher(alternative);
        String text = plain.lookingAt() ? plain.group(1).replaceAll("\\\\(.)", "$1") : "";
        return new NameRange(
                text, text.isEmpty() || !alternative.substring(plain.end()).matches("\\$?"));
    }

    public boolean holds(String name) {
        return isPrefix ? name.startsWith(text) : name.equals(text);
    }

    /** A name in this range. In a prefix, it is made up, so that only a right to the whole range covers it. */
    String sample() {
        return isPrefix ? text + "ottla-mirror-probe" : text;
    }

    public static String shown(List<NameRange> ranges) {
        return Names.shown(
                ranges.stream().map(range -> "'" + range.shown() + "'").toList());
    }

    /** As a pattern would write it. */
    String shown() {
        return isPrefix ? text + ".*" : text;
    }
}
