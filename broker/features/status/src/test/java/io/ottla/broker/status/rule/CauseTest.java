package io.ottla.broker.status.rule;

import static io.ottla.broker.status.rule.Facts.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.ClusterState.Folder;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.broker.status.print.StatusText;
import io.ottla.storage.TopicPartition;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One fault makes one finding, whose remedy fits the cause. Its effects on replicas point to it. */
class CauseTest {
    private static final TopicPartition FIRST = new TopicPartition("t", 0);

    private final Facts facts = new Facts().topic("t", ALL, List.of(1, 3), 2);

    private Finding cause(Kind kind, String effect) {
        assertThat(facts.kinds()).containsExactly(kind, Kind.UNDER_REPLICATED);
        assertThat(facts.findings().getLast().cause()).endsWith("Broker 2 " + effect + ".");
        assertThat(facts.findings().getFirst().subject().node()).isEqualTo(2);
        return facts.findings().getFirst();
    }

    @Test
    void onlyAStoppedBrokerIsToBeStarted() {
        facts.broker(2, Presence.DOWN, new ConnectException());
        assertThat(cause(Kind.BROKER_DOWN, "is down").remedy()).startsWith("Start it");

        facts.broker(2, Presence.DOWN, new SocketTimeoutException());
        assertThat(cause(Kind.BROKER_DOWN, "is down").remedy()).startsWith("It is frozen");

        facts.broker(2, Presence.DOWN);
        assertThat(cause(Kind.BROKER_DOWN, "is down").remedy()).startsWith("It runs");
    }

    @Test
    void aControllerThatIsGoneForGoodIsToBeReplaced() {
        Facts small = new Facts().topic("t", List.of(1, 2), List.of(1), 1).broker(2, Presence.DOWN);

        assertThat(small.findings().getFirst().remedy()).contains("gone for good, replace controller 2 (docs/");

        small.quorum = Facts.voters(Quorum.State.CAUGHT_UP);
        assertThat(small.findings().getFirst().remedy()).contains("gone for good, move its replicas");
    }

    @Test
    void otherBrokersExplainOneWhoseDiskHangs() {
        Sign hang = Sign.ofBroker(Sign.Type.DISK_HANGS, 2, "the disk of /a has not responded");
        facts.broker(2, Presence.DOWN, new SocketTimeoutException())
                .says(1, hang)
                .says(3, hang);

        assertThat(cause(Kind.DISK_HANGS, "has a disk that hangs").cause()).contains("/a");
    }

    @Test
    void aBrokerThatSeveralOthersMissHasTheFault() {
        Sign unreached = Sign.ofBroker(Sign.Type.UNREACHED, 2, "");
        facts.says(1, unreached).says(3, unreached);
        assertThat(cause(Kind.BROKER_UNREACHED, "is out of reach of others").sentence())
                .endsWith("brokers 1, 3");

        facts.broker(2, Presence.SILENT, new SocketTimeoutException());
        assertThat(cause(Kind.BROKER_SILENT, "does not respond").remedy()).startsWith("Open that port");
    }

    private static Sign[] losesLargePackets(int... others) {
        return IntStream.of(others)
                .boxed()
                .flatMap(id -> Stream.of(Sign.Type.UNREACHED, Sign.Type.LARGE_PACKETS_LOST)
                        .map(type -> Sign.ofBroker(type, id, "")))
                .toArray(Sign[]::new);
    }

    @Test
    void theBrokerWithMostLinksThatDropLargePacketsHasTheFault() {
        facts.says(1, losesLargePackets(2)).says(2, losesLargePackets(1, 3)).says(3, losesLargePackets(2));
        facts.quorum = Facts.voters(Quorum.State.CAUGHT_UP, Quorum.State.BEHIND, Quorum.State.CAUGHT_UP);
        assertThat(cause(Kind.BROKER_UNREACHED, "loses large packets").sentence())
                .isEqualTo("The network of broker 2 drops large packets");

        facts.broker(2, Presence.SILENT, new SocketTimeoutException());
        assertThat(cause(Kind.BROKER_UNREACHED, "loses large packets").remedy()).startsWith("Correct the MTU");

        facts.topics.clear();
        facts.topic("t", ALL, List.of(2), 2);
        assertThat(facts.findings().getFirst().remedy()).isEqualTo("Follow the finding about broker 2.");
    }

    @Test
    void bothEndsOfASingleLinkThatDropsLargePacketsAreNamed() {
        facts.says(2, losesLargePackets(3)).says(3, losesLargePackets(2));

        assertThat(cause(Kind.BROKER_UNREACHED, "loses large packets").sentence())
                .contains("between broker 2 and broker 3");
    }

    @Test
    void noBrokerBehindAForwardedPortIsToBeStarted() {
        facts.broker(2, Presence.SILENT, new ConnectException()).answersOnlyAt(1, "localhost:1");

        assertThat(facts.findings())
                .filteredOn(one -> one.kind() == Kind.BROKER_SILENT)
                .hasSize(2)
                .allMatch(one ->
                        one.remedy().contains("forwarded port") && !one.remedy().contains("Start"));
    }

    @Test
    void withoutAControllerADeadBrokerIsNoMatterOfFirewalls() {
        facts.quorum = Optional.of(Quorum.INACTIVE);
        facts.broker(1, Presence.SILENT, new ConnectException()).says(3, Sign.ofBroker(Sign.Type.UNREACHED, 1, ""));

        assertThat(facts.kinds()).containsExactly(Kind.NO_CONTROLLER, Kind.BROKER_SILENT, Kind.UNDER_REPLICATED);
        assertThat(facts.findings().get(1).remedy()).startsWith("Start it");
        assertThat(new StatusText(new CommandLines(List.of())).lines(Status.of(facts.state())))
                .contains("  Partitions    1; 0 with a leader, 0 with all replicas in sync");
    }

    @Test
    void theUsersTopicsAreNamedFirst() {
        facts.topics.clear();
        Stream.of("__internal", "a", "b", "c", "d", "e").forEach(name -> facts.topic(name, ALL, List.of(1, 3), 2));

        assertThat(facts.findings().getFirst().cause())
                .startsWith("This concerns a-0 and 5 more, of the topics a, b, c, d, e and 1 more. ");
    }

    @Test
    void newReplicasWaitForTheirBrokers() {
        facts.broker(2, Presence.DOWN).topic("alone", List.of(1), List.of(1), 1);

        assertThat(facts.findings().getLast().remedy()).endsWith("Add replicas once all brokers run:");
    }

    @Test
    void aFullDiskNamesItsFolderAndWhatFillsIt() {
        Sign aside = Sign.ofPartition(Sign.Type.REPLICA_FULL, FIRST);
        facts.second(new Folder("/a", true, 1_000, 80, "t", 900), aside);
        assertThat(cause(Kind.DISK_FULL, "has a full disk").cause()).startsWith("Topics fill");

        facts.second(new Folder("/a", true, 1_000, 80, "t", 100), aside);
        assertThat(cause(Kind.DISK_FULL, "has a full disk").cause()).startsWith("Other files fill");
    }

    @Test
    void aDiskIsFullAlsoIfNoReplicaCanStepAside() {
        facts.second(new Folder("/a", true, 1_000, 30, "t", 900));

        assertThat(facts.kinds()).startsWith(Kind.DISK_FULL);
    }

    @Test
    void aSlowDiskAndItsReplicasAreOneFinding() {
        facts.second(
                new Folder("/a", true, 100, 90, "t", 5),
                Sign.ofBroker(Sign.Type.DISK_SLOW, 1, "/a"),
                Sign.ofPartition(Sign.Type.REPLICA_SLOW, FIRST));

        assertThat(cause(Kind.DISK_SLOW, "has a slow disk").cause()).contains("1 replica aside");
    }

    @Test
    void aTransactionThatHangsIsAbortedByItsOffset() {
        facts.says(2, new Sign(Sign.Type.TRANSACTION_HANGS, Optional.of(FIRST), 1, "17"));

        assertThat(facts.command(Kind.TRANSACTION_HANGS)).endsWith("abort --topic=t --partition=0 --start-offset=17");
    }
}
