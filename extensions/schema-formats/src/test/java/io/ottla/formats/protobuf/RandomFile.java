package io.ottla.formats.protobuf;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/** Makes valid files. Few names recur in all scopes and in the package, so that they hide each other. */
final class RandomFile {
    private static final List<String> NAMES = List.of("A", "B", "C", "p", "string");
    private static final List<String> SCALARS = List.of(
            "double float int32 int64 uint32 uint64 sint32 sint64 fixed32 fixed64 sfixed32 sfixed64 bool string bytes"
                    .split(" "));

    /** Stands for a type until all are declared. */
    private static final String SOME_TYPE = "@";

    private final Random random;
    private final boolean isProto3;
    private final List<String> types = new ArrayList<>(SCALARS);
    private int count;

    private RandomFile(Random random) {
        this.random = random;
        isProto3 = random.nextBoolean();
    }

    static String text(Random random) {
        return new RandomFile(random).file();
    }

    private String file() {
        String scope = pick(List.of("", ".p", ".A.p"));
        String text = (isProto3 ? Protos.PROTO3 : "")
                + (scope.isEmpty() ? "" : "package " + scope.substring(1) + ";\n")
                + message(scope, "A", 3)
                + message(scope, "B", 2);
        return Pattern.compile(SOME_TYPE).matcher(text).replaceAll(match -> pick(types));
    }

    private String message(String scope, String name, int depth) {
        return "message " + name + body(scope + "." + name, depth);
    }

    private String body(String scope, int depth) {
        types.add(scope);
        List<String> names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        StringBuilder text = new StringBuilder(isProto3 ? " {\n" : " { extensions 10000 to max;\n");
        for (int left = depth == 0 ? 1 : random.nextInt(NAMES.size() + 1); left > 0; left--) {
            text.append(statement(scope, names.removeLast(), depth)).append('\n');
        }
        return text.append("}\n").toString();
    }

    private String statement(String scope, String name, int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 9)) {
            case 0, 1 -> label() + SOME_TYPE + " f" + numbered(0) + pick(List.of(";", " [deprecated = true];"));
            case 2 -> "map<" + pick(SCALARS.subList(2, 14)) + ", " + SOME_TYPE + "> m_" + numbered(0) + ";";
            case 3, 4 -> message(scope, name, depth - 1);
            case 5 -> {
                types.add(scope + "." + name);
                yield "enum " + name + " { Z" + count++ + " = 0; V" + numbered(0) + "; V" + numbered(0) + "; }";
            }
            case 6 ->
                "oneof o" + random.nextInt(10) + count++ + " { " + member(scope, depth, 0) + member(scope, depth, 0)
                        + "}";
            case 7 -> label() + member(scope, depth, 0);
            default -> isProto3 ? ";" : "extend " + scope + " { optional " + member(scope, depth, 20_000) + "}";
        };
    }

    private String member(String scope, int depth, int firstNumber) {
        if (isProto3 || random.nextBoolean()) {
            return SOME_TYPE + " f" + numbered(firstNumber) + "; ";
        }
        String name = "G" + count;
        return "group G" + numbered(firstNumber) + body(scope + "." + name, depth - 1);
    }

    /** The end of a new name, and a new number. The numbers are out of order. */
    private String numbered(int firstNumber) {
        int index = count++;
        return index + " = " + (firstNumber + 1 + index + 1_000 * random.nextInt(3));
    }

    private String label() {
        return pick(List.of(isProto3 ? "" : "optional ", "optional ", "repeated "));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
