package io.ottla.broker.status.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.RefusalsField;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Client;
import io.ottla.broker.refusal.Refusal;
import io.ottla.broker.refusal.Tally;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Level;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.broker.status.print.StatusText;
import io.ottla.controller.access.ResourceKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The refusals of brokers become findings. Only a broker's own failure is a problem of the cluster. */
class RefusalRulesTest {
    private final Facts facts = new Facts();

    private static Tally tally(String user, String clientId, Refusal refusal, long count) {
        return new Tally(
                new Client(user, "10.0.0.7", 1, "OUTSIDE", "SSL", clientId, "sarama 1.19"), refusal, count, 4_000);
    }

    private static Tally tooOld(String clientId, long count) {
        return tally("User:ANONYMOUS", clientId, new Refusal(Cause.CLIENT_TOO_OLD, "version 1 of Produce"), count);
    }

    @Test
    void aClientsMistakeAtSeveralBrokersIsOneNote() {
        facts.refusals.put(1, List.of(tooOld("nginx", 2)));
        facts.refusals.put(3, List.of(tooOld("nginx", 5)));

        Status status = Status.of(facts.state());

        assertThat(status.level()).isEqualTo(Level.GOOD);
        assertThat(status.verdict()).isEqualTo("The cluster is healthy, but clients have problems");
        assertThat(status.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.sentence()).startsWith("Client \"nginx\" at 10.0.0.7 is refused");
            assertThat(finding.cause())
                    .contains("7 times on brokers 1, 3. The last time was 4 seconds ago", "sarama 1.19");
            assertThat(finding.remedy()).startsWith("Update the client's library");
        });
    }

    @Test
    void aFailureOfTheBrokerIsAWarning() {
        Refusal failure = new Refusal(Cause.BROKER_FAILED, "Fetch version 17: IllegalStateException");
        facts.refusals.put(2, List.of(tally("User:alice", "billing", failure, 1).anonymous()));

        Status status = Status.of(facts.state());

        assertThat(status.level()).isEqualTo(Level.WARNING);
        assertThat(status.findings()).extracting(Finding::kind).containsExactly(Kind.REQUEST_FAILED);
        assertThat(status.verdict()).isEqualTo("1 request failed inside broker 2");
    }

    @Test
    void theTextHasTheRemedyOfEachCauseEvenIfThereAreMany() {
        List<Cause> causes = Stream.of(Cause.values())
                .filter(cause -> cause != Cause.BROKER_FAILED && cause != Cause.ACL_MISSING)
                .toList();
        facts.refusals.put(
                1,
                causes.stream()
                        .map(cause -> tally("User:alice", "billing", new Refusal(cause, ""), 1))
                        .toList());

        List<String> lines = new StatusText(new CommandLines(List.of())).lines(facts.findings());

        assertThat(lines).filteredOn(line -> line.startsWith("  To do: ")).hasSameSizeAs(causes);
    }

    @Test
    void ofManyClientsOnlyThoseWithTheMostRefusalsAreNamed() {
        facts.refusals.put(
                1,
                IntStream.rangeClosed(1, 10).mapToObj(i -> tooOld("c" + i, i)).toList());

        List<Finding> findings = facts.findings();

        assertThat(findings).hasSize(RefusalRules.CLIENTS_MAX);
        assertThat(findings.getFirst().sentence()).contains("c10");
        assertThat(findings.getLast().cause()).contains("7 other clients");
    }

    @ParameterizedTest
    @CsvSource({
        "User:alice, GROUP, billing, DESCRIBE, --group=billing",
        "User:alice, TOPIC, orders, WRITE, --write=orders",
        "User:alice, TRANSACTIONAL_ID, t1, DESCRIBE, --transactional-id=t1",
        "User:alice, TOPIC, orders, DESCRIBE,",
        "User:alice, TOPIC, orders, DELETE,",
        "User:alice, GROUP, *, READ,",
        "User:alice, GROUP, ' *', READ,",
        "User:*, GROUP, billing, READ,",
        "User:ANONYMOUS, GROUP, billing, READ,",
        "User:alice, CLUSTER, kafka-cluster, DESCRIBE,"
    })
    void aCommandGrantsOnlyAUsualRightOnOneResourceToOneUser(
            String user, ResourceKind kind, String name, String operation, String grant) {
        var resource = Optional.of(new Refusal.Resource(kind, name));
        var refusal = new Refusal(Cause.ACL_MISSING, resource, operation + " is needed for Fetch");
        facts.refusals.put(1, List.of(tally(user, "c", refusal, 1)));

        assertThat(String.join(" ", facts.findings().getFirst().command()))
                .isEqualTo(grant == null ? "" : "acls grant " + user + " " + grant + " " + Finding.CONNECTION);
    }

    @Test
    void refusalsTravelWholeAndAReportLacksTheirDetails() {
        var group = Optional.of(new Refusal.Resource(ResourceKind.GROUP, "grüße"));
        List<Tally> sent = List.of(tooOld("", 9), tally("User:bob", "b", new Refusal(Cause.OTHER, group, "secret"), 1));

        facts.refusals.put(1, RefusalsField.in(List.of(RefusalsField.of(sent))));

        assertThat(facts.refusals.get(1)).isEqualTo(sent);
        assertThat(facts.state().toString()).contains("secret");
        assertThat(facts.state().withoutKeys().toString()).contains("grüße").doesNotContain("secret");
    }
}
