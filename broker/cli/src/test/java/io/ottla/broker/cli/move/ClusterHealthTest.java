package io.ottla.broker.cli.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.ClusterState.Folder;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.Quorum.State;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.broker.status.rule.Facts;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A cluster that cannot spare a node has obstacles. */
class ClusterHealthTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final Facts facts = new Facts();

    private List<String> obstacles() {
        return new ClusterHealth(facts.state(), new CommandLines(List.of("--at")))
                .findings().stream()
                        .flatMap(one -> one.step().map(step -> one.text() + " " + step).stream())
                        .toList();
    }

    @Test
    void aWarningAboutSettingsIsNone() {
        facts.topic("single", List.of(1), List.of(1), 1);

        assertThat(obstacles()).isEmpty();
    }

    @Test
    void aMissingBrokerComesWithItsCommand() {
        facts.broker(4, Presence.DOWN);

        assertThat(obstacles()).singleElement().asString().endsWith("unregister --at --id 4");
    }

    /** Status names the disk in place of the broker's absence. */
    @Test
    void aBrokerWhoseDiskHangsIsOne() {
        facts.broker(3, Presence.DOWN);
        facts.says(1, Sign.ofBroker(Sign.Type.DISK_HANGS, 3, "/a"));

        assertThat(obstacles()).singleElement().asString().startsWith("A disk of broker 3 hangs");
    }

    @Test
    void theBrokersMustReachEachOther() {
        facts.says(1, Sign.ofBroker(Sign.Type.UNREACHED, 3, "host:3"));

        assertThat(obstacles()).singleElement().asString().startsWith("Broker 3 is out of reach");
    }

    @Test
    void eachPartitionNeedsAllItsReplicas() {
        facts.topic("a", ALL, List.of(), 2).topic("b", ALL, List.of(1), 2).topic("c", ALL, List.of(1, 2), 2);

        assertThat(obstacles()).hasSize(3);
    }

    @Test
    void aFolderMustBeOnlineAndHaveRoom() {
        facts.second(new Folder("/a", true, 1 << 30, 1 << 20, "", -1));
        assertThat(obstacles()).singleElement().asString().contains("/a has less room");

        facts.second(new Folder("/a", false, -1, -1, "", -1));
        assertThat(obstacles()).singleElement().asString().contains("/a on broker 2 is offline");
    }

    @Test
    void theQuorumNeedsALeaderAndAllVoters() {
        facts.quorum = Facts.voters(State.CAUGHT_UP, State.CAUGHT_UP, State.BEHIND);
        assertThat(obstacles()).singleElement().asString().startsWith("Controller 3");

        facts.quorum = Optional.of(Quorum.INACTIVE);
        assertThat(obstacles()).singleElement().asString().startsWith("No controller is active");
    }
}
