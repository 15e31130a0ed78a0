package io.ottla.tools.csv;

import java.util.regex.Pattern;

/** Puts an apostrophe before text that a spreadsheet would take for a formula. */
final class Formulas {
    private static final Pattern NUMBER = Pattern.compile("-\\d++([.,]\\d++)?([eE][+-]?\\d++)?");
    private static final Pattern AT_START = Pattern.compile("[\t\r]|[\\s\\h\\p{Cf}]*+[-+=@\uFF0B\uFF0D\uFF1D\uFF20]");

    /** A spreadsheet that expects another separator ignores the quotes, and begins a cell in the middle of a text. */
    private static final Pattern WITHIN = Pattern.compile("[,;\t\r\n][ \"]*+(?==|[-+@][^,;\t\r\n(|!]*+[(|!])");

    private Formulas() {}

    static String defused(String cell) {
        String inner = WITHIN.matcher(cell).replaceAll("$0'");
        return AT_START.matcher(cell).lookingAt() && !NUMBER.matcher(cell).matches() ? "'" + inner : inner;
    }
}
