package io.ottla.inventory;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Holds the table in {@code rules} to the jars of the reference, and its verdicts to this checkout. */
class InventoryTest {
    private static final Path MODULE = Checkout.root().resolve("compat-tests/inventory");
    private static final Path REFERENCE = Checkout.root().resolve("compat-tests/reference");

    /** All of Kafka's jars but those of its tools, so that a new jar of a new release is read too. */
    private static final String KAFKA_JARS = "kafka{_,-[!t],-t[!o]}*.jar";

    /** The classes that no broker runs, and the messages and records, which Ottla generates from the same specs. */
    private static final Pattern NOT_OF_THE_BROKER = Pattern.compile("org/apache/kafka/"
            + "(clients/(admin|consumer|producer)|common/(serialization|message|metadata)|shaded|.*/generated)/.*"
            + "|.*TestFeatureVersion.*");

    private static List<Rule> rules;
    private static List<Row> rows;

    @BeforeAll
    static void readJarsAndTable() throws IOException {
        Bytecode kafka = brokerIn(REFERENCE.resolve("target/lib"));
        Bytecode older = brokerIn(REFERENCE.resolve("kafka-3.9/target/lib"));
        TextFlow flow = new TextFlow(kafka);
        rules = Stream.of(
                        ErrorTexts.newSince(older, flow),
                        Versions.gates(kafka),
                        Versions.levels(kafka),
                        SystemProperties.readIn(flow))
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Rule::place).thenComparing(Rule::name))
                .toList();
        Files.write(
                MODULE.resolve("target/rules.txt"),
                rules.stream().map(Rule::toString).toList());
        rows = Row.readAll(MODULE.resolve("rules"));
    }

    private static Bytecode brokerIn(Path folder) throws IOException {
        return Bytecode.read(
                folder, KAFKA_JARS, NOT_OF_THE_BROKER.asMatchPredicate().negate());
    }

    @Test
    void eachRuleOfKafkaHasARow() {
        Set<String> listed = rows.stream().map(Row::name).collect(toSet());

        assertNone("Add a row for each of these rules", rules.stream().filter(rule -> !listed.contains(rule.name())));
    }

    @Test
    void eachRowHasARuleInKafka() {
        Set<String> found = rules.stream().map(Rule::name).collect(toSet());

        assertNone("Kafka no longer has these rules", rows.stream().filter(row -> !found.contains(row.name())));
    }

    @Test
    void noRuleHasTwoRows() {
        assertThat(rows).extracting(Row::name).doesNotHaveDuplicates();
    }

    @Test
    void eachRowHasAVerdictWithEvidence() throws IOException {
        Evidence evidence = new Evidence(Checkout.root());
        List<String> faults = new ArrayList<>();
        for (Row row : rows) {
            evidence.faultOf(row).ifPresent(fault -> faults.add(fault + ": " + row));
        }

        assertNone("Correct these rows; target/rules.txt shows their texts", faults.stream());
    }

    @Test
    void ottlaReadsEachPropertyAndVariableThatHasATest() throws IOException {
        Bytecode ottla = Bytecode.read(Checkout.root().resolve("broker/target/ottla/lib"), "ottla-*.jar", name -> true);
        Set<String> read = SystemProperties.readIn(new TextFlow(ottla)).stream()
                .map(rule -> Row.parse(rule.name()).rule())
                .collect(toSet());

        assertNone(
                "Ottla's jars do not read these",
                rows.stream()
                        .filter(row -> row.rule().matches("(property|variable):.*"))
                        .filter(row -> row.verdict().equals("test") && !read.contains(row.rule())));
    }

    /** Fails with a line for each finding. AssertJ would shorten a long list. */
    private static void assertNone(String advice, Stream<?> findings) {
        String lines = findings.map(Object::toString).collect(joining("\n"));
        assertThat(lines.isEmpty())
                .withFailMessage(() -> advice + ":\n" + lines)
                .isTrue();
    }
}
