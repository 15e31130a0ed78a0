package io.ottla.formats.protobuf.print;

import io.ottla.registry.format.InvalidSchemaException;

/** The lines of a text. A blank line stands between two sections of a block. */
final class Page {
    enum Section {
        HEAD,
        IMPORTS,
        RESERVED,
        OPTIONS,
        FIELDS,
        ONEOFS,
        RANGES,
        TYPES,
        EXTENSIONS,
        SERVICES
    }

    /** Prints some lines. */
    interface Content {
        void print() throws InvalidSchemaException;
    }

    private final StringBuilder text = new StringBuilder();
    private int depth;

    /** Null at the start of a block. */
    private Section last;

    void line(Section section, String line) {
        if (last != null && last != section) {
            text.append('\n');
        }
        String indent = "  ".repeat(depth);
        text.append(indent).append(line.replace("\n", "\n" + indent)).append('\n');
        last = section;
    }

    void block(Section section, String head, Content content) throws InvalidSchemaException {
        line(section, head + " {");
        last = null;
        depth++;
        content.print();
        depth--;
        if (last == null) {
            text.setLength(text.length() - 1);
        } else {
            text.repeat("  ", depth);
        }
        text.append("}\n");
        last = section;
    }

    String text() {
        return text.toString();
    }
}
