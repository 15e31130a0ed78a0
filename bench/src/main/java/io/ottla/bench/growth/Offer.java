package io.ottla.bench.growth;

import io.ottla.compat.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The routes and the commands that the product has: from the console's sources, the launcher's table, and the helps. */
final class Offer {
    private static final String CONSOLE = "broker/features/console/src/main/java/io/ottla/broker/console/";
    private static final String SWITCHED = "\"([^\"]+)\"(?=(?:, \"[^\"]+\")* ->)";
    private static final String PATH = "= \"(/[^\"]+)\"";
    private static final String LISTED_STEP = "(?m)^ {2,4}([a-z][a-z-]+) {2,}[A-Z]";

    private Offer() {}

    private record Row(String name, String main, List<String> traits) {}

    /** Returns names such as {@code GET topics/NAME}, {@code status}, {@code backup list} and {@code kafka-topics}. */
    static Set<String> subjects(Shell shell) throws IOException {
        Set<String> subjects = new TreeSet<>();
        subjects.addAll(routes("GET ", "Api.java", SWITCHED));
        subjects.addAll(routes("POST ", "Posts.java", "kind[(][)][.]equals[(]\"([^\"]+)\""));
        subjects.addAll(routes("POST ", "action/Actions.java", SWITCHED));
        subjects.addAll(routes("POST ", "Entrance.java", PATH));
        subjects.addAll(routes("GET ", "LiveAnswers.java", PATH));
        subjects.addAll(routes("GET ", "SignOnRoutes.java", PATH));
        for (Row row : rows().toList()) {
            if (row.traits.contains("steps") || row.traits.contains("short")) {
                String steps = shell.run("__names steps " + row.name, 0).printed();
                subjects.addAll(found(row.name + " ", steps, "(.+)"));
            } else if (row.traits.contains("listed-steps")) {
                String help = shell.run(row.name + " --help", 0).printed();
                subjects.addAll(found(row.name + " ", help, LISTED_STEP));
            } else {
                subjects.add(row.main.startsWith("kafka-") ? row.main : row.name);
            }
        }
        return subjects;
    }

    private static List<String> routes(String method, String file, String pattern) throws IOException {
        return found(method, Files.readString(Installation.root().resolve(CONSOLE + file)), pattern);
    }

    private static List<String> found(String prefix, String text, String pattern) {
        List<String> names = new ArrayList<>();
        Pattern.compile(pattern).matcher(text).results().forEach(match -> names.add(prefix + match.group(1)));
        if (names.isEmpty()) {
            throw new IllegalStateException("found no names for '" + prefix + "' by " + pattern);
        }
        return names;
    }

    private static Stream<Row> rows() throws IOException {
        return Pattern.compile("(?m)^row '?([\\w-]+)(?: \\w+')? +(\\S+) +(\\S+)")
                .matcher(Files.readString(Installation.ottlaHome().resolve("bin/launcher/commands")))
                .results()
                .map(row ->
                        new Row(row.group(1), row.group(2), List.of(row.group(3).split(",", -1))));
    }

    /** Returns the column CLASS of the launcher's table. */
    static String classOf(String command) throws IOException {
        return rows().filter(row -> row.name.equals(command)).findFirst().orElseThrow().main;
    }

    static String classOfTool(String tool) throws IOException {
        String table = Files.readString(Installation.ottlaHome().resolve("tools/classes"));
        return found("", table, "(?m)^" + tool + " +(\\S+)").getFirst();
    }
}
