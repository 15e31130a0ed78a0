package io.ottla.broker.config;

import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** For tests: the rows of {@code key-effects.txt}, which explains their form. */
record KeyEffectTable(List<Row> rows) {
    private static final String FILE = "broker/embed/src/test/resources/key-effects.txt";

    /** @param rest the words after the key */
    record Row(String kind, String key, List<String> rest) {}

    /** @param context the settings under which the key has an effect. An empty value removes a key */
    record Sample(String value, Map<String, String> context) {}

    /** @param setter the source that sets the key: the test's own, or that of its fixture */
    record NamedTest(String key, Path source, String method, Path setter) {}

    static KeyEffectTable read() {
        try {
            return new KeyEffectTable(Files.readAllLines(Checkout.root().resolve(FILE)).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> List.of(line.split(" +", -1)))
                    .map(words -> new Row(words.get(0), words.get(1), words.subList(2, words.size())))
                    .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> keys(String kind) {
        return rows.stream().filter(row -> row.kind.equals(kind)).map(Row::key).toList();
    }

    Optional<Sample> sampleOf(String key) {
        return rows.stream()
                .filter(row -> row.kind.equals("sample") && row.key.equals(key))
                .findFirst()
                .map(row -> new Sample(
                        row.rest.getFirst(),
                        row.rest.stream()
                                .skip(1)
                                .map(pair -> pair.split("=", 2))
                                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]))));
    }

    List<NamedTest> tests() {
        return rows.stream()
                .filter(row -> !row.kind.equals("sample") && !row.kind.equals("refused"))
                .map(KeyEffectTable::testOf)
                .toList();
    }

    private static NamedTest testOf(Row row) {
        String[] parts = row.rest.getFirst().split("[:#]", 3);
        Path source = Checkout.root().resolve(parts[0] + "/src/test/java/io/ottla/" + parts[1] + ".java");
        Path setter = row.rest.size() > 1 ? source.resolveSibling(row.rest.get(1) + ".java") : source;
        return new NamedTest(row.key, source, parts[2], setter);
    }
}
