package io.ottla.broker.control.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.monitoring.health.Readiness;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.CommandReply;
import io.ottla.controller.Controller;
import io.ottla.controller.ImageListener;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.storage.disk.DiskCall;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.BrokerRegistrationChangeRecord;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the registration of a broker and its heartbeats. */
class MembershipTest {
    private static final int INTERVAL_MS = 2_000;
    private static final Uuid FOLDER = new Uuid(1, 2);

    private final Shard shard = new Shard(0, 1 << 10);
    private final AgreeableController controller = new AgreeableController();
    private final List<Uuid> cordoned = new ArrayList<>();
    private final Membership membership = new Membership(
            shard,
            controller,
            BrokerCommands.to(controller),
            new Introduction(
                    1,
                    new Uuid(5, 5),
                    List.of(),
                    new TreeMap<>(),
                    Optional.empty(),
                    List.of(FOLDER),
                    OptionalLong.empty()),
            () -> List.copyOf(cordoned),
            INTERVAL_MS);

    private long nowMs = 1_000_000;

    private void pass(long ms) {
        nowMs += ms;
        while (shard.turn(nowMs) > 0) {
            // Until there is no more to do at this time.
        }
    }

    private List<List<Uuid>> reportedCordoned() {
        return controller.heartbeats.stream()
                .map(heartbeat -> heartbeat.cordonedLogDirs().orElseThrow())
                .toList();
    }

    @Test
    void cordonedFoldersAreReportedBeforeTheNextHeartbeatIsDue() {
        CompletableFuture<Void> joined = membership.join();
        pass(0);
        assertThat(joined).isDone();
        assertThat(reportedCordoned()).containsExactly(List.of());

        cordoned.add(FOLDER);
        membership.logDirsConfigured();
        pass(0);
        assertThat(reportedCordoned()).containsExactly(List.of(), List.of(FOLDER));

        pass(INTERVAL_MS);
        assertThat(reportedCordoned()).hasSize(3);
    }

    @Test
    void aHeartbeatWaitsForTheAnswerToTheLast() {
        var unused = membership.join();
        pass(0);
        Queue<Runnable> held = new ArrayDeque<>();
        controller.answers = held::add;
        membership.wantFence(true);
        membership.wantFence(false);
        assertThat(held).hasSize(1);

        held.remove().run();
        pass(0);
        assertThat(controller.heartbeats).extracting(BrokerHeartbeat::wantFence).containsExactly(false, true, false);
    }

    /** A stopping broker waits until the heartbeats of all other brokers show that they know the new leaders. */
    @Test
    void theShutdownOfAnotherBrokerIsConfirmedBeforeTheNextHeartbeatIsDue() {
        var unused = membership.join();
        pass(0);
        ImageBuilder images = new ImageBuilder(ClusterImage.empty("cluster"));

        ClusterImage empty = images.image();
        images.apply(new RegisterBrokerRecord().brokerId(2).brokerEpoch(7).fenced(false));
        ClusterImage running = images.image();
        membership.clusterChanged(running, images.takeDelta(empty));
        pass(0);
        assertThat(controller.heartbeats).hasSize(1);

        images.apply(
                new BrokerRegistrationChangeRecord().brokerId(2).brokerEpoch(7).inControlledShutdown((byte) 1));
        membership.clusterChanged(images.image(), images.takeDelta(running));
        pass(0);
        assertThat(controller.heartbeats).hasSize(2);
    }

    @Test
    void noHeartbeatIsSentBeforeTheRegistration() {
        membership.logDirsConfigured();
        pass(INTERVAL_MS);
        assertThat(controller.heartbeats).isEmpty();
    }

    @Test
    void aBrokerStaysFencedUntilItsLogsAreOpen() {
        CompletableFuture<Void> logsOpen = new CompletableFuture<>();
        CompletableFuture<Void> joined = membership.join(logsOpen);
        pass(0);
        pass(INTERVAL_MS);
        assertThat(controller.heartbeats).hasSize(2).allMatch(BrokerHeartbeat::wantFence);
        assertThat(joined).isNotDone();

        logsOpen.complete(null);
        pass(0);
        assertThat(controller.heartbeats).hasSize(3);
        assertThat(controller.heartbeats.getLast().wantFence()).isFalse();
        assertThat(joined).isDone();
    }

    private record WatchedBroker(ClusterView view, List<Optional<String>> refusals) implements HungDisks.Broker {
        @Override
        public void tellOthers(String hang) {}

        @Override
        public Set<Integer> hungOthers() {
            return Set.of();
        }

        @Override
        public void refuseRequests(Optional<String> reason) {
            refusals.add(reason);
        }

        @Override
        public void leaveFoldersOf(List<Path> files) {}
    }

    @Test
    void aBrokerIsFencedAndNotReadyWhileItsDiskHangs() {
        ImageBuilder images = new ImageBuilder(controller.image);
        images.apply(new RegisterBrokerRecord().brokerId(2).brokerEpoch(7).fenced(false));
        controller.image = images.image();
        List<DiskCall> calls = new ArrayList<>(List.of(new DiskCall(Path.of("data"), 1, 1)));
        List<Optional<String>> refusals = new ArrayList<>();
        StallWatch watch =
                new StallWatch(() -> calls, List.of(new StallWatch.Work(StallWatch.Kind.SHARD, never -> {})));
        ClusterView view = ClusterView.empty(
                1, Uuid.ZERO, BrokerConfigs.of(Map.of()), new ProducerSettings(1, true), controller.image);
        HungDisks disks = new HungDisks(watch, membership, new WatchedBroker(view, refusals), new MetricsRegistry());
        Readiness readiness = new Readiness(() -> "starting");
        readiness.serves(membership::isFenced, () -> 0, 9_000);
        readiness.unless(disks::outage);
        var unused = membership.join();
        shard.send(disks::check);

        for (int check = 0; check < 16; check++) {
            shard.send(turn -> disks.heard(2, Set.of(2), false, turn));
            pass(500);
        }
        assertThat(membership.isFenced()).isTrue();
        assertThat(readiness.lacking())
                .contains("the disk of data has not responded for over 5000 ms, and holds up writes to partitions")
                .isEqualTo(refusals.getLast());

        calls.clear();
        pass(500);
        assertThat(readiness.lacking()).isEmpty();
        assertThat(refusals.getLast()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"STALE_BROKER_EPOCH", "BROKER_ID_NOT_REGISTERED"})
    void aBrokerThatTheControllerDoesNotKnowRegistersAgain(ErrorCode error) {
        var unused = membership.join();
        pass(0);
        assertThat(membership.epoch()).isEqualTo(1);

        controller.refusals.add(error);
        pass(INTERVAL_MS);
        assertThat(controller.registrations)
                .hasSize(2)
                .allMatch(registration -> registration.incarnationId().equals(new Uuid(5, 5)));
        assertThat(controller.heartbeats.getLast().brokerEpoch()).isEqualTo(2);

        pass(INTERVAL_MS);
        assertThat(controller.heartbeats).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"16, 1", "17, 2"})
    void aBrokerRegistersAgainOnceTheMetadataVersionHasLogDirectories(short level, int registrations) {
        var unused = membership.join();
        pass(0);
        ImageBuilder builder = new ImageBuilder(controller.image);
        builder.apply(new FeatureLevelRecord().name(MetadataVersion.FEATURE).featureLevel(level));
        builder.apply(new RegisterBrokerRecord().brokerId(1).brokerEpoch(membership.epoch()));
        controller.image = builder.image();

        pass(INTERVAL_MS);

        assertThat(controller.registrations).hasSize(registrations);
    }

    /** The controller keeps the session of a killed broker open for some seconds. The broker may start again sooner. */
    @Test
    void aBrokerRegistersAgainUntilItsFormerSessionHasEnded() {
        controller.refusals.addAll(
                List.of(ErrorCode.DUPLICATE_BROKER_REGISTRATION, ErrorCode.DUPLICATE_BROKER_REGISTRATION));
        try (LogLines log = new LogLines(Membership.class.getName())) {
            CompletableFuture<Void> joined = membership.join();
            pass(0);
            pass(INTERVAL_MS);
            assertThat(joined).isNotDone();

            pass(INTERVAL_MS);
            assertThat(controller.registrations).hasSize(1);
            assertThat(joined).isCompleted();
            assertThat(log.warnings()).singleElement().asString().endsWith("needs a node.id of its own");
        }
    }

    /** The ACL that lets the broker join may be created later, or the controller may not have read it yet. */
    @Test
    void aBrokerWaitsUntilItIsAllowedToJoin() {
        controller.refusals.addAll(
                List.of(ErrorCode.CLUSTER_AUTHORIZATION_FAILED, ErrorCode.CLUSTER_AUTHORIZATION_FAILED));
        try (LogLines log = new LogLines(Membership.class.getName())) {
            CompletableFuture<Void> joined = membership.join();
            pass(0);
            pass(INTERVAL_MS);
            pass(INTERVAL_MS);

            assertThat(joined).isCompleted();
            assertThat(log.warnings()).singleElement().asString().contains("super.users");
        }
    }

    @Test
    void anOutageOfTheControllersIsLoggedOnce() {
        var unused = membership.join();
        pass(0);
        try (LogLines log = new LogLines(Membership.class.getName())) {
            for (int outage = 1; outage <= 2; outage++) {
                controller.refusals.addAll(List.of(ErrorCode.REQUEST_TIMED_OUT, ErrorCode.REQUEST_TIMED_OUT));
                pass(INTERVAL_MS);
                pass(INTERVAL_MS);
                pass(INTERVAL_MS);
                assertThat(controller.refusals).isEmpty();
                assertThat(log.warnings()).hasSize(outage);
            }
        }
    }

    @Test
    void aBrokerOfAnotherClusterDoesNotJoin() {
        controller.refusals.add(ErrorCode.INCONSISTENT_CLUSTER_ID);
        CompletableFuture<Void> joined = membership.join();
        pass(0);
        assertThat(joined).isCompletedExceptionally();
    }

    /** Accepts registrations and heartbeats. While {@code refusals} has errors, each request gets one of them. */
    private static final class AgreeableController implements Controller {
        private final List<BrokerHeartbeat> heartbeats = new ArrayList<>();
        private final List<RegisterBroker> registrations = new ArrayList<>();
        private final Queue<ErrorCode> refusals = new ArrayDeque<>();
        private Executor answers = Runnable::run;
        private ClusterImage image = ClusterImage.empty("cluster");

        @Override
        @SuppressWarnings("unchecked")
        public <R> void submit(Command<R> command, CommandReply<R> reply) {
            if (!refusals.isEmpty()) {
                reply.refused(new ApiError(refusals.remove(), null));
            } else if (command instanceof BrokerHeartbeat heartbeat) {
                heartbeats.add(heartbeat);
                answers.execute(
                        () -> reply.done((R) new BrokerHeartbeat.Reply(true, heartbeat.wantFence(), false, false)));
            } else {
                registrations.add((RegisterBroker) command);
                reply.done((R) (Object) (long) registrations.size());
            }
        }

        @Override
        public ClusterImage image() {
            return image;
        }

        @Override
        public void addListener(ImageListener listener) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Map<Uuid, Integer> epochsOfDeletedTopics() {
            return Map.of();
        }

        @Override
        public Set<Uuid> deletedTopics() {
            return Set.of();
        }

        @Override
        public QuorumInfo quorum() {
            throw new UnsupportedOperationException();
        }

        @Override
        public SortedMap<String, Short> finalizedFeatures() {
            return new TreeMap<>();
        }

        @Override
        public void close() {}
    }
}
