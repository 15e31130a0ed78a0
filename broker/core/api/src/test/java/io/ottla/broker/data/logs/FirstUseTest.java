package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.partition.Leadership;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A single node with very many logs serves while it opens them. */
@Tag("full")
class FirstUseTest {
    private static final String TOPIC = "many";
    private static final int COUNT = StartupRecovery.SERVED_EARLY_FROM;

    private final SimulatedBroker before = SimulatedBroker.start(2);
    private final Uuid id = before.createTopic(TOPIC, COUNT - 1);
    private final List<Path> opened = new ArrayList<>();

    @Test
    void withFewerLogsClientsWaitForAll() {
        List<SimulatedBroker> early = new ArrayList<>();

        before.startAgainEarly(before.disk.afterKill(), early::add);

        assertThat(early).isEmpty();
    }

    @Test
    void onlyTheLogsOfCoordinatorsAreOpenWhenClientsComeIn() {
        before.createTopic("__consumer_offsets", 1);
        List<Boolean> areOpen = new ArrayList<>();

        before.startAgainEarly(before.disk.afterKill(), broker -> {
            broker.turnShards();
            areOpen.add(broker.partition("__consumer_offsets", 0) != null);
            areOpen.add(broker.partition(TOPIC, 0) != null);
        });

        assertThat(areOpen).containsExactly(true, false);
    }

    @Test
    void aLogThatARequestWaitsForIsOpenedFirst() {
        Path wanted = createLast("old");
        List<Answered<FetchResponse>> answers = new ArrayList<>();

        before.startAgainEarly(before.disk.afterKill(), broker -> {
            answers.add(new Requests(broker).sendFetch(Requests.fetchRequest("zebra", Requests.at(0, 0))));
            broker.turnShards();
            noteReads(broker.disk);
        });

        assertThat(opened.getFirst()).isEqualTo(wanted);
        assertThat(Records.values(Requests.only(answers.getFirst().response()).records()))
                .containsExactly("0:old");
    }

    @Test
    void anEarlyBatchFollowsTheRecordsThatSurviveTheRecovery() throws IOException {
        Path segment = createLast("kept", "torn").resolve("00000000000000000000.log");
        SimulatedDisk disk = before.disk.afterKill();
        disk.flipBit(segment, 8 * disk.stat(segment).sizeBytes() - 1);

        SimulatedBroker after = before.startAgainEarly(disk, broker -> {
            Answered<ProduceResponse> unused = broker.send(
                    new Requests(broker).produce,
                    Requests.PRODUCE,
                    Requests.produceRequest(-1, "zebra", 0, Records.batch(broker.nowMs(), "new")));
            broker.turnShards();
        });

        assertThat(Records.values(new Requests(after).read("zebra", 0, 0).records()))
                .containsExactly("0:kept", "1:new");
    }

    @Test
    void theReportOfTheFoldersWaitsForAllLogs() {
        createLast();
        CompletableFuture<List<LogDirReport>> reports = new CompletableFuture<>();

        before.startAgainEarly(before.disk.afterKill(), broker -> {
            broker.service.reports().request(reports::complete, reports::completeExceptionally);
            broker.turnShards();
        });

        assertThat(reports.getNow(List.of()).stream()
                        .mapToInt(dir -> dir.logs().size())
                        .sum())
                .isEqualTo(COUNT);
    }

    @Test
    void aLogGetsTheLeaderThatWasElectedOnItsWayToTheShard() {
        createLast();
        List<Leadership> seen = new ArrayList<>();

        before.startAgainEarly(
                before.disk.afterKill(),
                broker -> broker.disk.inject((operation, path) -> {
                    if (path.getParent().endsWith(TOPIC + "-10")) {
                        // Partition 0 is recovered, but its shard gets it together with partition 10, the next in its
                        // folder.
                        broker.electWithoutSettling(id, 0, -1);
                        broker.turnShards();
                    } else if (path.getParent().endsWith("zebra-0")) {
                        broker.turnShards();
                        seen.add(broker.partition(TOPIC, 0).leadership());
                    }
                    return Optional.empty();
                }));

        assertThat(seen).isNotEmpty().noneMatch(Leadership::leads);
    }

    @Test
    void aTopicThatIsCreatedAgainMeanwhileHasNoneOfTheOldRecords() {
        createLast();
        List<Answered<FetchResponse>> answers = new ArrayList<>();
        AtomicBoolean isDone = new AtomicBoolean();

        SimulatedBroker after = before.startAgainEarly(
                before.disk.afterKill(),
                broker -> broker.disk.inject((operation, path) -> {
                    if (path.getParent().endsWith("zebra-0") && !isDone.getAndSet(true)) {
                        fillAndReplaceTopic(broker);
                        answers.add(new Requests(broker).sendFetch(Requests.fetchRequest(TOPIC, Requests.at(0, 0))));
                        broker.turnShards();
                    }
                    return Optional.empty();
                }));

        assertThat(Records.values(Requests.only(answers.getFirst().response()).records()))
                .isEmpty();
        new Requests(after).appendAll(TOPIC, 0, "new");
        assertThat(Records.values(new Requests(after).read(TOPIC, 0, 0).records()))
                .containsExactly("0:new");
    }

    private void fillAndReplaceTopic(SimulatedBroker broker) {
        Answered<ProduceResponse> unused = broker.send(
                new Requests(broker).produce,
                Requests.PRODUCE,
                Requests.produceRequest(-1, TOPIC, 0, Records.batch(broker.nowMs(), "deleted")));
        broker.turnShards();
        broker.apply(new RemoveTopicRecord().topicId(id));
        broker.publishWithoutSettling();
        broker.createTopicWithoutSettling(TOPIC, 1);
    }

    /** Creates the log that makes the broker serve early, and returns its folder. It comes last there. */
    private Path createLast(String... values) {
        before.createTopic("zebra", 1);
        new Requests(before).appendAll("zebra", 0, values);
        return before.partition("zebra", 0).log().folder();
    }

    private void noteReads(SimulatedDisk disk) {
        disk.inject((operation, path) -> {
            opened.add(path.getParent());
            return Optional.empty();
        });
    }
}
