package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.ottla.formats.protobuf.model.Budget;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.TooLargeException;
import java.util.ArrayList;
import java.util.List;

/** The tokens of a text, with a view of the next one. It counts the levels, so the parsers' recursion is bounded. */
final class Tokens {
    private final Lexer lexer;
    private final Budget budget;
    private Lexer.Token next;
    private int depth;

    /** One statement of a block. */
    interface Statement {
        void read() throws InvalidSchemaException;
    }

    Tokens(String text, Budget budget) throws InvalidSchemaException {
        this.budget = budget;
        budget.countText(text.length());
        lexer = new Lexer(text);
        next = lexer.next();
    }

    /** Counts an option, a part of its name or value, or an item of a list of ranges or names. */
    void countDetail() {
        budget.count(Budget.Part.DETAIL);
    }

    int line() {
        return next.line();
    }

    boolean isAt(Lexer.Kind kind) {
        return next.kind() == kind;
    }

    boolean isAt(String text) {
        return next.text().equals(text);
    }

    /** Takes the next token if it is the given one. */
    boolean accept(String text) throws InvalidSchemaException {
        boolean matches = isAt(text);
        if (matches) {
            next = lexer.next();
        }
        return matches;
    }

    void expect(String text) throws InvalidSchemaException {
        if (!accept(text)) {
            throw unexpected("'" + text + "'");
        }
    }

    /** @param what names the token in an error */
    Lexer.Token take(Lexer.Kind kind, String what) throws InvalidSchemaException {
        if (!isAt(kind)) {
            throw unexpected(what);
        }
        Lexer.Token taken = next;
        next = lexer.next();
        return taken;
    }

    String word(String what) throws InvalidSchemaException {
        return take(Lexer.Kind.WORD, what).text();
    }

    /** Takes words with dots between them, and perhaps one before them. */
    String reference(String what) throws InvalidSchemaException {
        return dotted((accept(".") ? "." : "") + word(what));
    }

    /** Takes the rest of a name whose first word was taken. */
    String dotted(String start) throws InvalidSchemaException {
        StringBuilder name = new StringBuilder(start);
        while (accept(".")) {
            Budget.checkLength(name.append('.').append(word("a name")).length());
        }
        return name.toString();
    }

    /** Takes a string, and joins those that follow it. */
    ByteString string(String what) throws InvalidSchemaException {
        List<ByteString> parts = new ArrayList<>();
        do {
            countDetail();
            parts.add(take(Lexer.Kind.STRING, what).bytes());
        } while (isAt(Lexer.Kind.STRING));
        return ByteString.copyFrom(parts);
    }

    int integer(String what, int min, int max) throws InvalidSchemaException {
        int line = line();
        String text = (accept("-") ? "-" : "") + take(Lexer.Kind.NUMBER, what).text();
        return Scalars.integer(new Value.Word(text), FieldDescriptor.Type.INT32)
                .filter(number -> number >= min && number <= max)
                .orElseThrow(() ->
                        faultIn(line, what + " must be an integer from " + min + " to " + max + ", but is " + text))
                .intValue();
    }

    /** Takes statements in braces. */
    void block(Statement statement) throws InvalidSchemaException {
        int line = line();
        expect("{");
        descend(1);
        while (!accept("}")) {
            if (isAt(Lexer.Kind.END)) {
                throw faultIn(line, "the '{' has no '}'");
            }
            if (!accept(";")) {
                statement.read();
            }
        }
        ascend(1);
    }

    void descend(int levels) {
        depth += levels;
        if (depth > Limits.NESTING_MAX) {
            throw tooDeep();
        }
    }

    void ascend(int levels) {
        depth -= levels;
    }

    private TooLargeException tooDeep() {
        return new TooLargeException(
                "The schema has more than " + Limits.NESTING_MAX + " levels, in line " + line() + ".");
    }

    InvalidSchemaException unexpected(String expected) {
        String found = isAt(Lexer.Kind.END) ? "the end of the text" : "'" + Scalars.shown(next.text()) + "'";
        return fault("expected " + expected + ", but found " + found);
    }

    InvalidSchemaException fault(String problem) {
        return faultIn(line(), problem);
    }

    static InvalidSchemaException faultIn(int line, String problem) {
        return new InvalidSchemaException("line " + line + ": " + problem);
    }
}
