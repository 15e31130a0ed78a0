package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.ByteString;
import io.ottla.formats.protobuf.model.Budget;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.registry.format.InvalidSchemaException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Splits a text into words, numbers, strings and signs, and skips blanks and comments. */
final class Lexer {
    private static final char BYTE_ORDER_MARK = 0xfeff;
    private static final String SIGNS = "=;,.:-/{}[]()<>";
    private static final int END = -1;

    enum Kind {
        WORD,
        NUMBER,
        STRING,
        SIGN,
        END
    }

    /** @param bytes the content of a string; null for the other kinds */
    record Token(Kind kind, String text, ByteString bytes, int line) {}

    private final String text;
    private int position;
    private int line = 1;

    Lexer(String text) {
        this.text = text;
        position = at(0) == BYTE_ORDER_MARK ? 1 : 0;
    }

    Token next() throws InvalidSchemaException {
        skipBlanksAndComments();
        int start = position;
        int first = at(start);
        if (first == END) {
            return new Token(Kind.END, "", null, line);
        }
        if (first == '"' || first == '\'') {
            ByteString bytes = string(first);
            return new Token(Kind.STRING, text.substring(start, position), bytes, line);
        }
        if (Names.isDigit(first) || (first == '.' && Names.isDigit(at(start + 1)))) {
            return number();
        }
        if (Names.isLetter(first)) {
            while (Names.isLetter(at(position)) || Names.isDigit(at(position))) {
                position++;
            }
            return token(Kind.WORD, start);
        }
        if (SIGNS.indexOf(first) < 0) {
            int letter = text.codePointAt(start);
            String name = letter > ' ' && letter <= '~' ? "'" + (char) letter + "'" : "U+%04X".formatted(letter);
            throw fault("the character " + name + " is allowed only in strings and comments");
        }
        position++;
        return token(Kind.SIGN, start);
    }

    private Token token(Kind kind, int start) {
        Budget.checkLength(position - start);
        return new Token(kind, text.substring(start, position), null, line);
    }

    private void skipBlanksAndComments() throws InvalidSchemaException {
        while (true) {
            if (text.startsWith("//", position)) {
                while (at(position) != END && !isLineEnd(at(position))) {
                    position++;
                }
            } else if (text.startsWith("/*", position)) {
                int end = text.indexOf("*/", position + 2);
                if (end < 0) {
                    throw fault("the comment has no end");
                }
                skipTo(end + 2);
            } else if (at(position) == ' ' || (at(position) >= '\t' && at(position) <= '\r')) {
                skipTo(position + 1);
            } else {
                return;
            }
        }
    }

    private void skipTo(int end) {
        for (; position < end; position++) {
            if (at(position) == '\n' || (at(position) == '\r' && at(position + 1) != '\n')) {
                line++;
            }
        }
    }

    private Token number() throws InvalidSchemaException {
        int start = position;
        while (Names.isLetter(at(position)) || Names.isDigit(at(position)) || at(position) == '.' || isExponentSign()) {
            position++;
        }
        Token number = token(Kind.NUMBER, start);
        if (!Scalars.isNumber(number.text())) {
            throw fault("'" + Scalars.shown(number.text()) + "' is not a number");
        }
        return number;
    }

    private boolean isExponentSign() {
        return (at(position) == '+' || at(position) == '-') && (at(position - 1) == 'e' || at(position - 1) == 'E');
    }

    private ByteString string(int quote) throws InvalidSchemaException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int plainStart = ++position;
        while (true) {
            int letter = at(position++);
            if (letter == END || isLineEnd(letter)) {
                throw fault("the string has no end in this line");
            }
            if (letter == quote || letter == '\\') {
                bytes.writeBytes(text.substring(plainStart, position - 1).getBytes(StandardCharsets.UTF_8));
                if (letter == quote) {
                    return ByteString.copyFrom(bytes.toByteArray());
                }
                escape(bytes);
                plainStart = position;
            }
        }
    }

    private void escape(ByteArrayOutputStream bytes) throws InvalidSchemaException {
        int letter = at(position);
        if (letter >= '0' && letter <= '7') {
            bytes.write((int) digits(8, 1, 3));
            return;
        }
        position++;
        int simple = "abfnrtv\\?'\"".indexOf(letter);
        if (simple >= 0) {
            bytes.write("\007\b\f\n\r\t\013\\?'\"".charAt(simple));
        } else if (letter == 'x' || letter == 'X') {
            bytes.write((int) digits(16, 1, 2));
        } else if (letter == 'u' || letter == 'U') {
            bytes.writeBytes(character(letter == 'u' ? 4 : 8).getBytes(StandardCharsets.UTF_8));
        } else {
            throw fault("the string has an unknown escape. Write a backslash as \\\\");
        }
    }

    private String character(int length) throws InvalidSchemaException {
        long code = digits(16, length, length);
        if (code > Character.MAX_CODE_POINT) {
            throw fault("the string has an escape beyond Unicode");
        }
        String character = Character.toString((int) code);
        if (character.length() == 1 && Character.isHighSurrogate((char) code) && text.startsWith("\\u", position)) {
            position += 2;
            return character + (char) digits(16, 4, 4);
        }
        return character;
    }

    private long digits(int radix, int countMin, int countMax) throws InvalidSchemaException {
        long value = 0;
        int count = 0;
        for (; count < countMax && at(position) <= '~' && Character.digit(at(position), radix) >= 0; count++) {
            value = value * radix + Character.digit(at(position++), radix);
        }
        if (count < countMin) {
            throw fault("the string has an escape with too few digits");
        }
        return value;
    }

    private static boolean isLineEnd(int letter) {
        return letter == '\n' || letter == '\r';
    }

    private int at(int index) {
        return index < text.length() ? text.charAt(index) : END;
    }

    private InvalidSchemaException fault(String problem) {
        return Tokens.faultIn(line, problem);
    }
}
