package io.ottla.broker.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One setting in a properties file. A backslash at the end of a line continues the setting on the next line.
 *
 * @param number the number of the first line, from 1 on
 */
public record LogicalLine(int number, String text) {
    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

    /**
     * Splits a text into settings, without blank lines and comments. Some programs leave blanks after the backslash at
     * a line's end. Those blanks are ignored.
     */
    public static List<LogicalLine> of(String text) {
        String[] lines = LINE_END.split(text, -1);
        List<LogicalLine> logical = new ArrayList<>();
        for (int i = 0; i < lines.length; i++) {
            int number = i + 1;
            String first = lines[i].strip();
            if (first.isEmpty() || first.startsWith("#") || first.startsWith("!")) {
                continue;
            }
            StringBuilder whole = new StringBuilder(first);
            while (isContinued(whole)) {
                whole.setLength(whole.length() - 1);
                i++;
                whole.append(i < lines.length ? lines[i].strip() : "");
            }
            logical.add(new LogicalLine(number, whole.toString()));
        }
        return logical;
    }

    /** True if the line ends in an odd number of backslashes. Each pair stands for one backslash in the value. */
    private static boolean isContinued(CharSequence line) {
        int backslashes = 0;
        while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }
}
