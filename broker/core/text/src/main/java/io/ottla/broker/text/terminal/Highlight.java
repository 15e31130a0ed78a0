package io.ottla.broker.text.terminal;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Colours the part of a line that matches a pattern. This suits lines that are also written without a terminal. */
public record Highlight(Colour colour, Pattern pattern) {
    public static Highlight of(Colour colour, String regex) {
        return new Highlight(colour, Pattern.compile(regex));
    }

    /** Returns the line as safe text, with the first highlight that matches. */
    public static String apply(List<Highlight> highlights, String line, Terminal terminal) {
        String safe = SafeText.line(line);
        for (Highlight highlight : highlights) {
            Matcher found = highlight.pattern.matcher(safe);
            if (found.find()) {
                return safe.substring(0, found.start())
                        + terminal.paint(highlight.colour, found.group())
                        + safe.substring(found.end());
            }
        }
        return safe;
    }
}
