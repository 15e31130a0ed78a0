package io.ottla.formats.avro;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes a valid schema. Its shape comes from one source of chance, and rare changes come from another. So two schemas of
 * the same shape are near each other.
 */
final class RandomSchema {
    private static final List<String> PRIMITIVES =
            List.of("null", "boolean", "int", "long", "float", "double", "bytes", "string");
    private static final int LEVELS = 4;

    private final Random shape;
    private final Random changes;
    private final List<String> defined = new ArrayList<>();
    private final List<String> open = new ArrayList<>();

    private RandomSchema(long shapeSeed, long changesSeed) {
        shape = new Random(shapeSeed);
        changes = new Random(changesSeed);
    }

    static String of(long shapeSeed, long changesSeed) {
        return Avros.json(new RandomSchema(shapeSeed, changesSeed).record(LEVELS));
    }

    private boolean isChanged() {
        return changes.nextInt(40) == 0;
    }

    private String type(int levels) {
        String type = single(levels);
        boolean isUnion = shape.nextInt(3) == 0;
        String other = shape.nextBoolean() ? "'null'" : single(levels);
        if (!isUnion && other.equals("'null'")) {
            return isChanged() && !kind(type).equals("'null'") ? "['null'," + type + "]" : type;
        }
        // A second definition must stay, since later fields may refer to it.
        return kind(type).equals(kind(other))
                ? "[" + type + "," + wrapped(other) + "]"
                : "[" + type + "," + other + "]";
    }

    private static String wrapped(String type) {
        return type.startsWith("{'type':'array'") ? "{'type':'map','values':" + type + "}" : Avros.array(type);
    }

    /** The name that a type may have only once in a union. */
    private static String kind(String type) {
        Matcher name = Pattern.compile("^\\{'type':'\\w+','name':('[\\w.]+')|^\\{'type':('\\w+')")
                .matcher(type);
        return name.find() ? Objects.requireNonNullElse(name.group(1), name.group(2)) : type;
    }

    private String single(int levels) {
        return switch (shape.nextInt(levels <= 0 ? 6 : 10)) {
            case 0 ->
                "{'type':'enum'," + name() + ",'symbols':['A'," + (isChanged() ? "'C'" : "'B'") + "]"
                        + (shape.nextBoolean() ? ",'default':'A'}" : "}");
            case 1 -> "{'type':'fixed'," + name() + ",'size':" + (shape.nextInt(3) + (isChanged() ? 1 : 0)) + "}";
            case 2 -> reference();
            case 3 -> "{'type':" + primitive() + ",'z':[1.50,{'b':1,'a':null}],'a':'\\u00e9'}";
            case 6 -> Avros.array(type(levels - 1));
            case 7 -> "{'type':'map','values':" + type(levels - 1) + "}";
            case 8, 9 -> record(levels - 1);
            default -> primitive();
        };
    }

    /** A record contains itself only in an array. Otherwise it may have no value that ends. */
    private String reference() {
        String name = defined.get(shape.nextInt(defined.size()));
        return open.contains(name) ? Avros.array("'" + name + "'") : "'" + name + "'";
    }

    private String primitive() {
        int usual = shape.nextInt(PRIMITIVES.size());
        return "'" + PRIMITIVES.get(isChanged() ? changes.nextInt(PRIMITIVES.size()) : usual) + "'";
    }

    private String name() {
        String usual = "space" + shape.nextInt(2) + ".T" + defined.size();
        String name = isChanged() ? usual + "x" : usual;
        defined.add(name);
        return "'name':'" + name + "'" + (changes.nextBoolean() ? ",'aliases':['" + usual + "','Old']" : "");
    }

    private String record(int levels) {
        String name = name();
        open.add(defined.getLast());
        List<String> fields = new ArrayList<>();
        for (int index = shape.nextInt(4); index > 0; index--) {
            boolean isRenamed = isChanged();
            fields.add("{'doc':'a field','name':'f" + index + (isRenamed ? "x" : "") + "','type':" + type(levels)
                    + (isRenamed && changes.nextBoolean() ? ",'aliases':['f" + index + "']" : "")
                    + (shape.nextInt(8) == 0 ? ",'order':'ignore','note':true" : "")
                    + (changes.nextBoolean() ? ",'default':null}" : "}"));
        }
        open.removeLast();
        return "{'type':'record'," + name + ",'fields':[" + String.join(",", fields) + "]}";
    }
}
