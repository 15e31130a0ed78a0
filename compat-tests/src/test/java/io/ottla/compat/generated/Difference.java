package io.ottla.compat.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The two clusters have given different responses to the last of these steps, or to a step that had been waiting.
 *
 * @param ofKafka the lines that only Kafka's response has
 * @param ofOttla the lines that only Ottla's response has
 */
record Difference(List<Step> steps, Step step, List<String> ofKafka, List<String> ofOttla) {
    private static final int LINES_SHOWN = 6;

    /** Returns the lines that are left if each of the other lines is taken away once. */
    static List<String> without(List<String> lines, List<String> others) {
        List<String> left = new ArrayList<>(lines);
        others.forEach(left::remove);
        return left;
    }

    boolean isEmpty() {
        return ofKafka.isEmpty() && ofOttla.isEmpty();
    }

    /** The API and the error codes, or else the fields that differ. Differences of one kind usually have one cause. */
    String kind() {
        return step.api().name + ": Kafka " + outline(ofKafka) + ", Ottla " + outline(ofOttla);
    }

    private static List<String> outline(List<String> lines) {
        List<String> general =
                lines.stream().map(line -> line.replaceAll("\\[[^]]*]", "")).toList();
        List<String> errors = general.stream()
                .filter(line -> line.matches(".*error_code = .*|\\.(connection|response) = .*"))
                .toList();
        return (errors.isEmpty() ? general.stream().map(line -> line.replaceAll(" = .*", "")) : errors.stream())
                .distinct()
                .sorted()
                .limit(2)
                .toList();
    }

    @Override
    public String toString() {
        return kind() + "\n" + steps.stream().map(each -> "    " + each + ",\n").collect(Collectors.joining())
                + "  Kafka: " + shown(ofKafka) + "\n  Ottla: " + shown(ofOttla);
    }

    private static String shown(List<String> lines) {
        String first = String.join("; ", lines.subList(0, Math.min(LINES_SHOWN, lines.size())));
        return lines.size() > LINES_SHOWN ? first + "; and " + (lines.size() - LINES_SHOWN) + " more" : first;
    }
}
