package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.QuorumInfo;
import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.RegisterController;
import io.ottla.controller.decide.UnregisterController;
import io.ottla.controller.decide.UpdateFeatures;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterSet;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.TreePMap;

/** Tests how static voters get new disks, and become dynamic when {@code kraft.version} rises from 0 to 1. */
@Tag("full")
final class StaticVotersTest {
    private static final List<UpdateFeatures.Update> LEVEL_1 =
            List.of(new UpdateFeatures.Update("kraft.version", (short) 1, UpdateFeatures.UpgradeType.UPGRADE));
    private static final UpdateFeatures UPGRADE = new UpdateFeatures(LEVEL_1, false);
    private static final UpdateFeatures DRY_RUN = new UpdateFeatures(LEVEL_1, true);

    private ControllerSimulation cluster;
    private List<SimulatedController> nodes;
    private SimulatedController leader;
    private List<SimulatedController> followers;

    @BeforeEach
    void start() throws IOException {
        found(1);
    }

    private void found(long seed) throws IOException {
        cluster = new ControllerSimulation(seed, 3, 0, 0);
        cluster.heal();
        nodes = List.of(cluster.node(1), cluster.node(2), cluster.node(3));
        leader = cluster.leader();
        followers = nodes.stream().filter(node -> node.id() != leader.id()).toList();
        for (SimulatedController node : followers) {
            cluster.call(new RegisterController(new ControllerRegistration(
                    node.id(),
                    new Uuid(9, 9),
                    false,
                    TreePMap.empty(),
                    TreePMap.from(FeaturePolicy.CURRENT.supported()))));
        }
    }

    private static List<Uuid> foldersKnownTo(SimulatedController node) {
        return node.loop().quorum().voters().stream()
                .map(QuorumInfo.Replica::directoryId)
                .toList();
    }

    private void assertDynamic() {
        List<Uuid> folders =
                nodes.stream().map(node -> node.voter().key().directoryId()).toList();
        for (SimulatedController node : nodes) {
            assertThat(node.loop().finalizedFeatures()).containsEntry("kraft.version", (short) 1);
            assertThat(foldersKnownTo(node)).isEqualTo(folders);
        }
    }

    private void assertStatic() {
        for (SimulatedController node : nodes) {
            assertThat(node.loop().finalizedFeatures()).doesNotContainKey("kraft.version");
            assertThat(foldersKnownTo(node)).containsExactly(Uuid.ZERO, Uuid.ZERO, Uuid.ZERO);
        }
    }

    @Test
    void upgradedVotersSurviveARestartAndCanChange() throws IOException {
        assertThat(cluster.call(UPGRADE).error).isNull();
        nodes.forEach(node -> node.kill(true));
        cluster.heal();

        assertDynamic();
        assertThat(cluster.change(new VoterChange.Remove(leader.voter().key())).code())
                .isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aDryRunChangesNothing() throws IOException {
        assertThat(cluster.call(DRY_RUN).error).isNull();
        cluster.heal();

        assertStatic();
    }

    @Test
    void aVoterThatHasNotReportedToThisLeaderIsNamed() throws IOException {
        leader.kill(false);
        cluster.runFor(10_000);

        assertThat(cluster.call(DRY_RUN).error.message()).contains("voters [" + leader.id() + "]");
        assertThat(cluster.call(UPGRADE).error.code()).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
    }

    @Test
    void aVoterWithoutLevel1IsNamed() throws IOException {
        Voter voter = followers.getFirst().voter();
        cluster.change(new VoterChange.Update(new Voter(voter.key(), voter.endpoints(), (short) 0, (short) 0)));

        assertThat(cluster.call(UPGRADE).error.message())
                .contains("voters [" + voter.key().id() + "]");
    }

    @Test
    void anUnregisteredVoterIsNamed() throws IOException {
        int id = followers.getFirst().id();
        cluster.call(new UnregisterController(id));

        assertThat(cluster.call(UPGRADE).error.message()).contains("Controller " + id + " has not registered");
    }

    @Test
    void theReportOfAReplacedDiskDoesNotCount() throws IOException {
        SimulatedController node = followers.getFirst();
        Voter old = node.voter();
        node.replaceDisk();
        cluster.heal();
        cluster.runFor(1_000);
        assertThat(cluster.call(DRY_RUN).error).isNull();

        cluster.change(new VoterChange.Update(old));

        assertThat(cluster.call(UPGRADE).error.message()).contains("voters [" + node.id() + "]");
    }

    /** After a short absence, the former leader cuts its log. After a long one, it gets a snapshot. */
    @ParameterizedTest
    @ValueSource(ints = {6_000, 300_000})
    void anUncommittedUpgradeIsUndone(int absentMs) throws IOException {
        for (long seed = 1; seed <= 4; seed++) {
            found(seed);
            followers.forEach(node -> node.kill(false));
            assertThat(cluster.call(UPGRADE).error).isEqualTo(ControllerLoop.DEPOSED);
            leader.kill(false);
            for (SimulatedController node : followers) {
                node.start(cluster.nowMs());
            }
            cluster.runFor(absentMs);

            cluster.heal();

            assertStatic();
        }
    }

    @Test
    void aNewDiskJoinsUpgradedVotersWhileTheSettingsStillNameThem() throws IOException {
        cluster.call(UPGRADE);
        cluster.heal();

        followers.getFirst().replaceDisk();
        cluster.heal();
        cluster.runFor(10_000);

        assertDynamic();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void eitherOfTwoStaticVotersMayLoseItsDisk(int id) throws IOException {
        ControllerSimulation pair = new ControllerSimulation(1, 2, 0, 0);
        pair.heal();
        Set<String> topics = pair.leader().loop().image().topics().byName().keySet();

        pair.node(id).replaceDisk();
        pair.runFor(10_000);
        pair.heal();

        assertThat(pair.node(id).loop().image().topics().byName().keySet()).containsAll(topics);
    }

    /** A former voter does not join by itself. */
    @Test
    void aNewDiskIsNoFormerVoterBecauseOfItsStaticId() {
        Voter byId = new Voter(new ReplicaKey(1, Uuid.ZERO), List.of(), (short) 0, (short) 0);
        QuorumHistory history = QuorumHistory.EMPTY.withStatic(new VoterSet(List.of(byId)));

        assertThat(history.wasVoter(new ReplicaKey(1, new Uuid(2, 2)), 10)).isFalse();
    }

    @Test
    @Seeded(20)
    void controllersAgreeWhateverFailsDuringTheUpgrade(Seeds seeds) {
        seeds.forEach(this::upgradeAmidFaults);
    }

    private void upgradeAmidFaults(long seed) throws IOException {
        found(seed);
        cluster.resumeFaults();
        for (int step = 1; step <= 1_000; step++) {
            cluster.step();
            if (step % 100 == 0) {
                nodes.stream()
                        .filter(SimulatedController::isUp)
                        .forEach(node -> node.loop().submit(UPGRADE, new Harness.Answer<>()));
            }
        }
        cluster.heal();
        if (leader.loop().finalizedFeatures().containsKey("kraft.version")) {
            assertDynamic();
        } else {
            assertStatic();
        }
    }
}
