package io.ottla.broker.refusal;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.net.LogLines;
import io.ottla.controller.access.ResourceKind;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The record of refusals counts each client, stays small under a flood, and keeps a client's text as text. */
class RefusalsTest {
    private static final Refusal TOO_OLD = new Refusal(Cause.CLIENT_TOO_OLD, "version 1 of Produce");
    private static final int FLOOD = 50_000;

    private final MetricsRegistry metrics = new MetricsRegistry();
    private final LogLines log = new LogLines(RefusalLog.class.getName());
    private long nowMs = -5_000;
    private final Refusals refusals = new Refusals(metrics, () -> nowMs);

    @AfterEach
    void stopReadingTheLog() {
        log.close();
    }

    private static Client client(String user, String address, String clientId) {
        return new Client(user, address, 4711, "OUTSIDE", "SSL", clientId, "");
    }

    @Test
    void aClientIsCountedAndLoggedOnceWithItsRemedy() {
        Client nginx = client("User:ANONYMOUS", "10.0.0.7", "nginx");
        for (int i = 0; i < 3; i++) {
            refusals.add(nginx, TOO_OLD);
            nowMs += 1_000;
        }

        assertThat(refusals.recent()).containsExactly(new Tally(nginx, TOO_OLD, 3, 1_000));
        assertThat(metrics.sum(MetricName.of("refusals_total", "cause", "client-too-old")))
                .isEqualTo(3);
        assertThat(log.warnings())
                .singleElement()
                .asString()
                .contains(
                        "client \"nginx\" at 10.0.0.7", Cause.CLIENT_TOO_OLD.remedyFor(nginx), "version 1 of Produce");
    }

    @Test
    void aClientThatStopsIsForgottenAndBeginsAtOneAgain() {
        Client nginx = client("", "10.0.0.7", "nginx");
        refusals.add(nginx, TOO_OLD);

        nowMs += Refusals.MEMORY.toMillis();
        assertThat(refusals.recent()).isEmpty();

        refusals.add(nginx, TOO_OLD);
        assertThat(refusals.recent()).extracting(Tally::count).containsExactly(1L);
    }

    @Test
    void aFloodOfClientIdsDisplacesOnlyItsOwnRowsAndLogsFewLines() {
        Client alice = client("User:alice", "10.0.0.7", "billing");
        refusals.add(alice, TOO_OLD);

        for (int i = 0; i < FLOOD; i++) {
            nowMs++;
            refusals.add(client("User:eve", "10.0.0.7", "id-" + i), TOO_OLD);
        }
        refusals.add(alice, new Refusal(Cause.LOGIN_EXPIRED, ""));

        assertThat(refusals.recent())
                .hasSize(RefusedClients.ROWS_MAX + 1)
                .filteredOn(tally -> tally.client().equals(alice))
                .hasSize(2);
        assertThat(log.lines())
                .hasSize(RefusalLog.LINES_MAX + 1)
                .last()
                .asString()
                .contains("billing");

        nowMs += 60_000;
        refusals.add(client("User:eve", "10.0.0.7", "last"), TOO_OLD);
        assertThat(log.lines().getLast()).contains((FLOOD + 1 - RefusalLog.LINES_MAX) + " more");
    }

    @Test
    void aMissingTopicCountsOnlyWhenTheClientKeepsAskingForIt() {
        var topic = new Refusal.Resource(ResourceKind.TOPIC, "ordres");
        var missing = new Refusal(Cause.TOPIC_MISSING, Optional.of(topic), "");
        Client producer = client("", "10.0.0.7", "producer-1");

        for (int i = 0; i < 2 * RefusedClients.REPEATED_TIMES; i++) {
            refusals.add(producer, missing);
        }
        assertThat(refusals.recent()).isEmpty();
        assertThat(log.lines()).isEmpty();

        nowMs += RefusedClients.REPEATED_MS;
        refusals.add(producer, missing);
        assertThat(refusals.recent()).hasSize(1);
        assertThat(log.warnings()).singleElement().asString().contains("topic \"ordres\"");
    }

    private static Refusal missing(String topic) {
        return new Refusal(Cause.TOPIC_MISSING, Optional.of(new Refusal.Resource(ResourceKind.TOPIC, topic)), "");
    }

    @Test
    void moreClientsThanRowsThatAskInTurnAreNoticed() {
        for (int second = 0; second < 20; second++) {
            nowMs += 1_000;
            for (int pod = 0; pod < 2 * RefusedClients.ROWS_MAX; pod++) {
                nowMs++;
                refusals.add(client("", "10.0.0." + pod, "shop"), missing("ordres"));
            }
        }

        assertThat(refusals.recent()).isNotEmpty();
    }

    @Test
    void topicsThatWereMissingForAMomentHideNoOthers() {
        Client producer = client("", "10.0.0.7", "shop");
        for (int i = 0; i < 3 * RefusedClients.ROWS_MAX; i++) {
            refusals.add(producer, missing("new-" + i / 3));
        }

        for (int second = 0; second < 50; second++) {
            nowMs += 1_000;
            refusals.add(producer, missing("ordres"));
            refusals.add(producer, missing("paymnets"));
        }

        assertThat(refusals.recent()).hasSize(2);
    }

    @Test
    void aLogThatIsTruncatedOrClosedDuringAReadIsNoFailureOfTheBroker() {
        Client consumer = client("", "10.0.0.7", "shop");

        refusals.addFailure(consumer, "writing the response", new EOFException("the log was truncated"));
        refusals.addFailure(consumer, "writing the response", new ClosedChannelException());
        assertThat(refusals.recent()).isEmpty();
        assertThat(log.everything()).contains("the log was truncated");

        refusals.addFailure(consumer, "writing the response", new IOException("Input/output error"));
        assertThat(refusals.recent())
                .extracting(tally -> tally.latest().cause())
                .containsExactly(Cause.BROKER_FAILED);
    }

    @Test
    void aQuoteInANameCannotBlameAnotherUser() {
        String name = "a\\\" of User:bob";
        String quoted = "\"a\\\\\\\" of User:bob\"";

        assertThat(client("", "10.0.0.7", name).describe()).isEqualTo("client " + quoted + " at 10.0.0.7");
        assertThat(new Refusal.Resource(ResourceKind.GROUP, name).describe()).isEqualTo("group " + quoted);
    }

    @Test
    void aClosedConnectionWithoutACauseReachesOnlyTheLog() {
        refusals.add(client("", "10.0.0.7", "x"), new Refusal(Cause.CLOSED, "no controller has responded"));

        assertThat(refusals.recent()).isEmpty();
        assertThat(log.lines()).singleElement().asString().endsWith("no controller has responded");
    }

    @Test
    void textFromAClientHasNoControlCharactersAndIsShort() {
        String hostile = "a\n2027-01-01 ERROR forged\u001b[2J\u202e" + "x".repeat(30_000);
        var group = new Refusal.Resource(ResourceKind.GROUP, hostile);

        refusals.add(client(hostile, "10.0.0.7", hostile), new Refusal(Cause.OTHER, Optional.of(group), hostile));

        assertThat(log.lines().getFirst() + refusals.recent())
                .doesNotContain("\n", "\u001b", "\u202e")
                .hasSizeLessThan(4_000);
    }

    @Test
    void clientsWithoutALoginOwnOnlyTheRefusalsOfTheirAddress() {
        Client anonymous = client("User:ANONYMOUS", "10.0.0.7", "a");

        assertThat(anonymous.belongsTo(client("User:ANONYMOUS", "10.0.0.7", "b")))
                .isTrue();
        assertThat(anonymous.belongsTo(client("User:ANONYMOUS", "10.0.0.8", "a")))
                .isFalse();
        assertThat(client("", "10.0.0.7", "a").belongsTo(anonymous)).isFalse();
        assertThat(client("User:bob", "10.0.0.7", "a").belongsTo(client("User:bob", "10.0.0.8", "b")))
                .isTrue();
    }
}
