package io.ottla.wire.codegen.emit;

/** Collects the lines of one Java file, and indents them. Each file needs a new writer. */
final class CodeWriter {
    private static final String INDENT = "    ";

    private final StringBuilder text = new StringBuilder(16_384);
    private int depth;

    /** Adds a line. Each {@code %s} and {@code %d} of the template is replaced by the next value. */
    CodeWriter line(String template, Object... values) {
        String line = fill(template, values);
        if (!line.isEmpty()) {
            text.append(INDENT.repeat(depth)).append(line);
        }
        text.append('\n');
        return this;
    }

    CodeWriter blank() {
        return line("");
    }

    /** Adds {@code head} with an opening brace, and indents the following lines. */
    CodeWriter open(String head, Object... arguments) {
        line(head + " {", arguments);
        depth++;
        return this;
    }

    /** Closes the block and opens the next one of the same statement, such as {@code else}. */
    CodeWriter next(String head, Object... arguments) {
        depth--;
        line("} " + head + " {", arguments);
        depth++;
        return this;
    }

    CodeWriter close() {
        return close("");
    }

    /** Closes the block, and adds {@code tail} after the brace. */
    CodeWriter close(String tail) {
        if (depth == 0) {
            throw new IllegalStateException("no block is open");
        }
        depth--;
        return line("}" + tail);
    }

    /**
     * Adds {@code body} in an {@code if} statement. If the condition always holds, adds only {@code body}. If it never
     * holds, adds nothing.
     */
    CodeWriter when(Condition condition, Runnable body) {
        return choose(condition, body, () -> {});
    }

    /** Like {@link #when}, with code for the case that the condition does not hold. */
    CodeWriter choose(Condition condition, Runnable body, Runnable otherwise) {
        if (condition.isAlways()) {
            body.run();
            return this;
        }
        if (condition.isNever()) {
            otherwise.run();
            return this;
        }
        int before = text.length();
        open("if (%s)", condition.text());
        int inside = text.length();
        body.run();
        if (text.length() == inside) {
            // The first branch is empty, so the condition is negated.
            text.setLength(before);
            depth--;
            open("if (%s)", condition.negated());
            inside = text.length();
            otherwise.run();
            if (text.length() == inside) {
                text.setLength(before);
                depth--;
                return this;
            }
            return close();
        }
        int beforeElse = text.length();
        next("else");
        inside = text.length();
        otherwise.run();
        if (text.length() == inside) {
            text.setLength(beforeElse);
        }
        return close();
    }

    private static String fill(String template, Object[] values) {
        StringBuilder filled = new StringBuilder();
        int from = 0;
        for (Object value : values) {
            int placeholder = template.indexOf('%', from);
            if (placeholder < 0) {
                throw new IllegalArgumentException("more values than placeholders in: " + template);
            }
            filled.append(template, from, placeholder).append(value);
            from = placeholder + 2;
        }
        if (template.indexOf('%', from) >= 0) {
            throw new IllegalArgumentException("fewer values than placeholders in: " + template);
        }
        return filled.append(template, from, template.length()).toString();
    }

    @Override
    public String toString() {
        if (depth != 0) {
            throw new IllegalStateException(depth + " blocks are open");
        }
        return text.toString();
    }
}
