package io.ottla.compat.differential;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The deliberate differences between the responses of Ottla and Kafka. Each has a row in {@code differential/meant.txt},
 * whose head describes the format.
 */
public record MeantDifferences(List<Meant> all) {
    /** @param effectsDiffer true if the two brokers are in different states after the request */
    public record Meant(Pattern request, Pattern line, String reason, boolean effectsDiffer) {}

    private static final String EFFECTS_DIFFER = "effects differ";
    private static final String EQUAL_RESPONSES = "equal responses";

    /** An index follows the name of an array. A list of values follows an equals sign. */
    private static final Pattern INDEX = Pattern.compile("(?<! = )\\[[^]]*]");

    public static MeantDifferences read() {
        try (InputStream in = MeantDifferences.class.getResourceAsStream("/differential/meant.txt");
                BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            return new MeantDifferences(lines.lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(MeantDifferences::parse)
                    .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Meant parse(String line) {
        String[] parts = line.split("\t", -1);
        boolean effectsDiffer = parts.length == 4 && parts[3].equals(EFFECTS_DIFFER);
        if (parts.length != 3 && !effectsDiffer) {
            throw new IllegalStateException(
                    "this line of meant.txt does not have a request, a line and a reason: " + line);
        }
        return new Meant(Pattern.compile(parts[0]), Pattern.compile(parts[1]), parts[2], effectsDiffer);
    }

    /** True if this line of a response may differ. */
    public boolean contain(String request, String line) {
        return find(request, line).isPresent();
    }

    /** Returns the lines of a response that may not differ. */
    public List<String> unexplained(String request, List<String> lines) {
        return lines.stream().filter(line -> !contain(request, line)).toList();
    }

    /**
     * Returns the first row that matches all differing lines together.
     *
     * @param request the API and version, followed by the request's fields
     */
    public Optional<Meant> ofOutcome(String request, List<String> ofKafka, List<String> ofOttla) {
        if (ofKafka.isEmpty() && ofOttla.isEmpty()) {
            return find(request, EQUAL_RESPONSES);
        }
        return find(request, "Kafka: " + String.join("; ", ofKafka) + " Ottla: " + String.join("; ", ofOttla));
    }

    private Optional<Meant> find(String request, String text) {
        String general = INDEX.matcher(text).replaceAll("");
        return all.stream()
                .filter(meant -> meant.request().matcher(request).matches()
                        && meant.line().matcher(general).matches())
                .findFirst();
    }
}
