package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.SingleNode;
import io.ottla.broker.coordinator.group.classic.ClassicSettings;
import io.ottla.broker.coordinator.group.consumer.change.TopicSearch;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.regex.RegexThread;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.CoordinatorMachine;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.coordinator.runtime.Wake;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.ListGroupsResponse.ListedGroup;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Runs a group coordinator in tests, in virtual time. Its {@link GroupMachine} holds the groups, and decides on
 * requests. This class has the log, the timers and the requests that wait for an answer. Each decision is committed at
 * once.
 */
final class MachineRun {
    private static final BrokerConfigs CONFIGS = SingleNode.configs();
    static final long RETENTION_MS = 7L * 24 * 60 * 60 * 1000;
    static final long RETENTION_CHECK_MS = 600_000;
    private static final String NOT_COORDINATOR = ErrorCode.NOT_COORDINATOR.name();

    final List<CoordinatorRecord> log = new ArrayList<>();

    /** The effects that the machine has asked for. The test carries them out, except for searches of topics. */
    final List<Effect> effects = new ArrayList<>();

    private final Map<TimerCommand.Key, Long> timers = new LinkedHashMap<>();
    private final Map<String, Consumer<Object>> parked = new LinkedHashMap<>();
    private final Account noRoom = new StateBudget(0, refused -> {}).open(StateKind.GROUPS);
    private final RegexThread regexThread = new RegexThread();
    private final GroupCoordinatorKind kind;
    private final ImageBuilder images = new ImageBuilder(ClusterImage.empty("cluster"));
    private ClusterImage image = images.image();
    private long imageOffset;
    private GroupMachine reader;
    private int readTo;
    GroupMachine machine;
    long nowMs = 1_000_000;

    /** If set, searches by regular expressions end only at {@link #finishSearches}. */
    boolean holdsSearches;

    MachineRun(long seed) {
        this(seed, CONFIGS);
    }

    MachineRun(long seed, BrokerConfigs configs) {
        GroupCoordinatorSettings settings = new GroupCoordinatorSettings(
                50,
                (short) 1,
                1 << 20,
                0,
                5_000,
                4_096,
                RETENTION_MS,
                RETENTION_CHECK_MS,
                new ClassicSettings(Integer.MAX_VALUE, 0, 6_000, 1_800_000));
        this.kind = new GroupCoordinatorKind(settings, any -> configs, new Random(seed), (effect, origin) -> {});
        start();
    }

    // The coordinator.

    private void start() {
        machine = replayed();
        reader = replayed();
        readTo = log.size();
        carryOut(machine.decide(kind.clusterChanged(image, Optional.empty()), nowMs), answer -> {});
        carryOut(machine.loaded(nowMs), answer -> {});
    }

    /** Returns a new machine that has applied the whole log, but no cluster image. */
    GroupMachine replayed() {
        return replayed(log);
    }

    private GroupMachine replayed(List<CoordinatorRecord> records) {
        CoordinatorMachine<GroupCommand, GroupEvent, ApiMessage> fresh = kind.newMachine(0);
        records.forEach(record -> fresh.apply(new GroupEvent.Stored(record)));
        return (GroupMachine) fresh;
    }

    /** Returns a new machine that has applied these records and the current cluster image. */
    GroupMachine reading(List<CoordinatorRecord> records) {
        GroupMachine machineOfRecords = replayed(records);
        tellCluster(machineOfRecords);
        return machineOfRecords;
    }

    private void tellCluster(GroupMachine told) {
        told.decide(kind.clusterChanged(image, Optional.empty()), nowMs)
                .events()
                .forEach(told::apply);
    }

    /**
     * Returns a machine that applies only the log and the cluster image. Tests compare its state with that of {@link
     * #machine}, which decided on the requests. Until a {@link #restart}, each call returns the same machine.
     */
    GroupMachine reader() {
        for (; readTo < log.size(); readTo++) {
            reader.apply(new GroupEvent.Stored(log.get(readTo)));
        }
        tellCluster(reader);
        return reader;
    }

    /** Moves the coordinator to another broker and back. It loads the log again, and waiting requests fail. */
    void restart() {
        timers.clear();
        List<Consumer<Object>> waiting = List.copyOf(parked.values());
        parked.clear();
        waiting.forEach(answer -> answer.accept(NOT_COORDINATOR));
        start();
    }

    /** Sends a request. The response, or the name of an error, may come later. */
    void send(int version, ApiMessage request, Consumer<Object> answer) {
        GroupCommand.Caller caller =
                new GroupCommand.Caller("client", "/127.0.0.1", (short) version, GroupCommand.Caller.ALL_TOPICS);
        carryOut(machine.decide(new GroupCommand.Request<>(caller, request), nowMs), answer);
    }

    /**
     * Commits offsets in an open transaction of a producer. The test ends the transaction with {@link
     * GroupMachine#endTransaction}.
     */
    void commitInTransaction(long producerId, TxnOffsetCommitRequest request) {
        GroupCommand.Caller caller =
                new GroupCommand.Caller("client", "/127.0.0.1", (short) 5, GroupCommand.Caller.ALL_TOPICS);
        machine.decide(new GroupCommand.TransactionalCommit(caller, request), nowMs)
                .events()
                .forEach(event -> machine.applyPending(producerId, event));
    }

    /** Sends a request and returns its response, the name of an error, or {@code waits}. */
    Object ask(int version, ApiMessage request) {
        List<Object> answers = new ArrayList<>();
        send(version, request, answers::add);
        return answers.isEmpty() ? "waits" : answers.getFirst();
    }

    /** Sends a command that is answered at once, and returns its response or the name of an error. */
    Object ask(GroupCommand command) {
        List<Object> answers = new ArrayList<>();
        carryOut(machine.decide(command, nowMs), answers::add);
        return answers.getFirst();
    }

    /** The groups that the request selects. */
    List<ListedGroup> list(ListGroupsRequest request) {
        GroupListing listing = new GroupListing(request, id -> true);
        return listing.read((ApiMessage) ask(listing.question("", Integer.MAX_VALUE)), Integer.MAX_VALUE)
                .entries();
    }

    /** Reports the result of an effect. */
    void report(GroupCommand result) {
        carryOut(machine.decide(result, nowMs), answer -> {});
    }

    /** Every test of groups also checks that they grow only after asking, and leave no count behind. */
    private void checkBudget(long bytesBefore, boolean needsNoRoom) {
        assertThat(machine.heapBytes() <= bytesBefore)
                .as("the decision needs no room")
                .isEqualTo(needsNoRoom);
        if (machine.heapBytes() < bytesBefore) {
            var list = new GroupCommand.ListFrom("", 1);
            var listed = (Outcome.Reply<ApiMessage>) machine.decide(list, nowMs).outcome();
            assertThat(machine.heapBytes() == 0)
                    .as("no heap is counted")
                    .isEqualTo(((ListGroupsResponse) listed.response()).groups().isEmpty());
        }
    }

    private long bytesOfChangedGroups(CoordinatorDecision<GroupEvent, ApiMessage> decision) {
        return machine.keysOf(decision.events()).stream()
                .mapToLong(machine::heapBytesOf)
                .sum();
    }

    private void carryOut(CoordinatorDecision<GroupEvent, ApiMessage> decision, Consumer<Object> answer) {
        long bytesBefore = machine.heapBytes();
        boolean needsNoRoom = machine.admits(decision.events(), noRoom);
        long ofOthers = bytesBefore - bytesOfChangedGroups(decision);
        for (GroupEvent event : decision.events()) {
            machine.apply(event);
            event.record().ifPresent(log::add);
        }
        checkBudget(bytesBefore, needsNoRoom);
        assertThat(machine.heapBytes() - bytesOfChangedGroups(decision))
                .as("the heap of the groups that no event names")
                .isEqualTo(ofOthers);
        for (TimerCommand timer : decision.timers()) {
            switch (timer) {
                case TimerCommand.Set set -> timers.put(set.key(), set.deadlineMs());
                case TimerCommand.Cancel cancel -> timers.remove(cancel.key());
            }
        }
        decision.effects().forEach(this::carryOut);
        for (Wake<ApiMessage> wake : decision.wakes()) {
            Consumer<Object> waiter = parked.remove(wake.waiterKey());
            if (waiter != null) {
                waiter.accept(wake.response());
            }
        }
        switch (decision.outcome()) {
            case Outcome.Reply<ApiMessage> reply -> answer.accept(reply.response());
            case Outcome.Reject<ApiMessage> reject ->
                answer.accept(reject.error().name());
            case Outcome.Park<ApiMessage> park -> {
                Consumer<Object> displaced = parked.put(park.waiterKey(), answer);
                if (displaced != null) {
                    displaced.accept(NOT_COORDINATOR);
                }
            }
            case Outcome.Nothing<ApiMessage> nothing -> {}
        }
    }

    private void carryOut(Effect effect) {
        if (effect instanceof TopicSearch search) {
            search.carryOut(regexThread.queue, this::report);
            if (!holdsSearches) {
                finishSearches();
            }
        } else {
            effects.add(effect);
        }
    }

    void finishSearches() {
        regexThread.finish();
    }

    // Time.

    /** Advances the time. Fires all timers that become due, in the order of their deadlines. */
    void advance(long ms) {
        long endMs = nowMs + ms;
        for (Optional<TimerCommand.Key> next = next(endMs); next.isPresent(); next = next(endMs)) {
            nowMs = Math.max(nowMs, timers.remove(next.get()));
            carryOut(machine.due(next.get(), nowMs), answer -> {});
        }
        nowMs = endMs;
    }

    /** Sets the clock forward or back. Timers keep their remaining delay. */
    void setClock(long byMs) {
        nowMs += byMs;
        timers.replaceAll((key, deadlineMs) -> deadlineMs + byMs);
    }

    private Optional<TimerCommand.Key> next(long endMs) {
        return timers.entrySet().stream()
                .filter(timer -> timer.getValue() <= endMs)
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    // The cluster.

    Uuid createTopic(String name, int partitions) {
        Uuid id = new Uuid(name.hashCode(), partitions);
        images.apply(new TopicRecord().name(name).topicId(id));
        addPartitions(id, 0, partitions);
        return id;
    }

    void addPartitions(Uuid id, int from, int to) {
        for (int partition = from; partition < to; partition++) {
            images.apply(new PartitionRecord()
                    .topicId(id)
                    .partitionId(partition)
                    .replicas(List.of(1))
                    .isr(List.of(1))
                    .leader(1));
        }
        tell();
    }

    void configureGroup(String groupId, String key, String value) {
        images.apply(new ConfigRecord()
                .resourceType(ConfigResource.Type.GROUP.id())
                .resourceName(groupId)
                .name(key)
                .value(value));
        tell();
    }

    void deleteTopic(Uuid id) {
        images.apply(new RemoveTopicRecord().topicId(id));
        tell();
    }

    /**
     * Deletes a topic while the coordinator moves. The new coordinator begins with a cluster image that lacks the
     * topic, and gets no {@link ImageDelta} with the deletion.
     */
    void deleteTopicWhileLoading(Uuid id) {
        images.apply(new RemoveTopicRecord().topicId(id));
        ClusterImage before = image;
        image = images.image();
        images.takeDelta(before);
        restart();
    }

    private void tell() {
        ClusterImage before = image;
        imageOffset++;
        images.setApplied(new OffsetAndEpoch(imageOffset, 1));
        image = images.image();
        ImageDelta delta = images.takeDelta(before);
        carryOut(machine.decide(kind.clusterChanged(image, Optional.of(delta)), nowMs), answer -> {});
        advance(0);
    }
}
