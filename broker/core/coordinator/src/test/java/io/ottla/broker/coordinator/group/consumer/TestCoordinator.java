package io.ottla.broker.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.classic.ClassicSettings;
import io.ottla.broker.coordinator.group.classic.GroupConversion;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.consumer.change.ConsumerGroupTimer;
import io.ottla.broker.coordinator.group.consumer.change.TopicSearch;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroupSettings;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.consumer.state.MigrationPolicy;
import io.ottla.broker.coordinator.group.consumer.state.TestTopics;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupCommand.Caller;
import io.ottla.broker.coordinator.group.part.GroupCommand.Request;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupTiming;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.TopicsChanged;
import io.ottla.broker.coordinator.regex.RegexThread;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.text.ClientRegex;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ConsumerGroupDescribeResponse.DescribedGroup;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.LeaveGroupRequest;
import io.ottla.wire.message.SyncGroupRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * For tests: runs a {@link ConsumerGroupPart} in virtual time, with a log and timers. Also rebuilds the groups from the
 * log, and checks after each logged event that they have the same state as the groups of the part.
 */
final class TestCoordinator {
    static final ConsumerGroupSettings SETTINGS = new ConsumerGroupSettings(
            Integer.MAX_VALUE,
            List.of("uniform", "range"),
            600_000,
            MigrationPolicy.BIDIRECTIONAL,
            new ConsumerGroupSettings.ClassicLimits(1000, 6_000, 1_800_000));
    static final GroupTiming TIMING = new GroupTiming(45_000, 5_000, 0);

    private final Map<TimerCommand.Key, Long> timers = new LinkedHashMap<>();
    private final List<LoggedRecords> log = new ArrayList<>();
    private final Set<String> hidden = new HashSet<>();
    private final RegexThread regexThread = new RegexThread();
    private final ConsumerGroupSettings settings;
    private final GroupTiming timing;
    private Consumer<TestCoordinator> afterEvent = coordinator -> {};
    private ConsumerGroups live;
    private ConsumerGroups replayed;
    private ConsumerGroupPart part;
    private final ClassicGroups classicGroups = new ClassicGroups();
    private TestTopics topics = TestTopics.NONE;
    private boolean holdsSearches;
    private int memberIds;
    private long nowMs = 1_000_000;

    TestCoordinator() {
        this(SETTINGS, TIMING);
    }

    TestCoordinator(ConsumerGroupSettings settings, GroupTiming timing) {
        this.settings = settings;
        this.timing = timing;
        live = empty();
        replayed = empty();
        build();
    }

    private ConsumerGroups empty() {
        return new ConsumerGroups(settings, group -> timing);
    }

    private void build() {
        GroupConversion conversion = new GroupConversion(new ClassicSettings(1000, 0, 6_000, 1_800_000));
        part = new ConsumerGroupPart(
                live,
                classicGroups,
                conversion,
                () -> "new-" + ++memberIds,
                (caller, topic) -> !hidden.contains(topic),
                groupId -> classicGroups.find(groupId).map(group -> GroupType.CLASSIC));
    }

    /** Sets a check that runs after each event. */
    void afterEachEvent(Consumer<TestCoordinator> check) {
        afterEvent = check;
    }

    long nowMs() {
        return nowMs;
    }

    ConsumerGroups groups() {
        return live;
    }

    ConsumerGroup group(String groupId) {
        return live.find(groupId).orElseThrow();
    }

    TestTopics topics() {
        return topics;
    }

    List<LoggedRecords> log() {
        return log;
    }

    Map<TimerCommand.Key, Long> timers() {
        return timers;
    }

    void topic(String name, int partitions) {
        boolean created = topics.byName(name).isEmpty();
        topics = topics.with(name, partitions);
        apply(new TopicsChanged(topics, Set.of(name), created));
    }

    /** From now on, no client may describe this topic. */
    void hide(String topic) {
        hidden.add(topic);
    }

    void deleteTopic(String name) {
        topics = topics.without(name);
        apply(new TopicsChanged(topics, Set.of(name), false));
    }

    ConsumerGroupHeartbeatResponse heartbeat(ConsumerGroupHeartbeatRequest request) {
        return heartbeat(request, 1);
    }

    ConsumerGroupHeartbeatResponse heartbeat(ConsumerGroupHeartbeatRequest request, int version) {
        return (ConsumerGroupHeartbeatResponse) request(request, version);
    }

    /** Sends a request that is answered at once. */
    ApiMessage request(ApiMessage message, int version) {
        Caller caller = new Caller("client", "/127.0.0.1", (short) version, Caller.ALL_TOPICS);
        CoordinatorDecision<GroupEvent, ApiMessage> decision = decide(caller, message);
        carryOut(decision);
        runDue();
        return ((Outcome.Reply<ApiMessage>) decision.outcome()).response();
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> decide(Caller caller, ApiMessage message) {
        return switch (message) {
            case ConsumerGroupHeartbeatRequest request -> decide(new Request<>(caller, request));
            case JoinGroupRequest request -> part.joinGroup(new Request<>(caller, request), nowMs);
            case SyncGroupRequest request -> part.syncGroup(new Request<>(caller, request), nowMs);
            case HeartbeatRequest request -> part.heartbeat(new Request<>(caller, request), nowMs);
            case LeaveGroupRequest request -> part.leaveGroup(new Request<>(caller, request), nowMs);
            default -> throw new IllegalArgumentException("no test sends " + message);
        };
    }

    /** Checks the regular expression first, as the request's handler does. */
    private CoordinatorDecision<GroupEvent, ApiMessage> decide(Request<ConsumerGroupHeartbeatRequest> request) {
        try {
            if (request.message().subscribedTopicRegex() != null) {
                ClientRegex.of(request.message().subscribedTopicRegex());
            }
            return part.consumerGroupHeartbeat(request, nowMs);
        } catch (ClientRegex.Unusable invalid) {
            return part.decide(new InvalidRegexHeartbeat(request, invalid.getMessage()), nowMs);
        }
    }

    /** From now on, searches by regular expressions end only at {@link #finishSearches}. */
    void holdSearches() {
        holdsSearches = true;
    }

    void finishSearches() {
        regexThread.finish();
    }

    ClassicGroups classicGroups() {
        return classicGroups;
    }

    DescribedGroup describe(String groupId) {
        return part.describe(groupId);
    }

    /** Advances the time, and fires the timers that are due in the order of their deadlines. */
    void advance(long ms) {
        long endMs = nowMs + ms;
        while (true) {
            long next =
                    timers.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
            if (next > endMs) {
                break;
            }
            nowMs = Math.max(nowMs, next);
            runDue();
        }
        nowMs = endMs;
    }

    private void runDue() {
        while (true) {
            TimerCommand.Key next = null;
            for (Map.Entry<TimerCommand.Key, Long> timer : timers.entrySet()) {
                if (timer.getValue() <= nowMs && (next == null || timer.getValue() < timers.get(next))) {
                    next = timer.getKey();
                }
            }
            if (next == null) {
                return;
            }
            timers.remove(next);
            if (next instanceof ConsumerGroupTimer timer) {
                carryOut(part.dueIfOwn(timer, nowMs).orElseThrow());
            }
        }
    }

    private void carryOut(CoordinatorDecision<GroupEvent, ApiMessage> decision) {
        decision.events().forEach(this::apply);
        decision.timers().forEach(this::apply);
        if (!decision.events().isEmpty()) {
            assertThat(replayed).hasToString(live.toString());
        }
        for (Effect effect : decision.effects()) {
            ConsumerGroupPart origin = part;
            ((TopicSearch) effect).carryOut(regexThread.queue, matches -> {
                if (origin.equals(part)) {
                    carryOut(part.decide((GroupCommand.OfPart) matches, nowMs));
                }
            });
            if (!holdsSearches) {
                finishSearches();
            }
        }
    }

    private void apply(TimerCommand timer) {
        timers.remove(timer.key());
        if (timer instanceof TimerCommand.Set set) {
            timers.put(set.key(), set.deadlineMs());
        }
    }

    void apply(GroupEvent event) {
        classicGroups.apply(event);
        live.apply(event);
        if (event instanceof GroupEvent.Stored stored) {
            LoggedRecords logged = LoggedRecords.write(stored.stored());
            log.add(logged);
            replayed.apply(logged.read());
            assertThat(replayed).hasToString(live.toString());
        }
        afterEvent.accept(this);
    }

    /** Takes over as a new coordinator does: loads the log, applies the topics and sets the timers. */
    void failOver() {
        live = empty();
        log.forEach(record -> live.apply(record.read()));
        live.apply(new TopicsChanged(topics, Set.of(), true));
        build();
        timers.clear();
        part.loaded(nowMs).timers().forEach(this::apply);
        assertThat(replayed).hasToString(live.toString());
    }
}
