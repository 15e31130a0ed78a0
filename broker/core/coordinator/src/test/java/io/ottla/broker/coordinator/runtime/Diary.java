package io.ottla.broker.coordinator.runtime;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.record.group.GroupRecordType;
import io.ottla.wire.record.group.OffsetCommitKey;
import io.ottla.wire.record.group.OffsetCommitValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A simple {@link CoordinatorMachine} for tests of the code that runs coordinators. A diary stores a word under each
 * name. There is a command for each kind of decision that a coordinator can make. When the timer {@code x} fires at
 * 5 ms, the diary stores {@code rang at 5} under {@code x}. The records of a diary are committed offsets, with the name
 * as the group and the word as the metadata.
 */
final class Diary implements TransactionalMachine<Diary.Command, Diary.Event, String> {
    /** If there is a word under this name, loading sets a timer. The word is the timer's delay in milliseconds. */
    static final String PATIENCE_MS = "patience";

    /** The name of the timer that {@link #PATIENCE_MS} sets. */
    static final String PATIENCE_ENDED = "patience ended";

    /** While there is a word under this name, decisions on timers fail. */
    static final String SPEECHLESS = "speechless";

    final Map<String, String> words = new TreeMap<>();
    /** The events in open transactions, by producer id. */
    final Map<Long, List<Event>> pending = new TreeMap<>();
    /** The calls of {@link #loaded}, and the changes of the cluster. */
    final List<String> seen = new ArrayList<>();

    sealed interface Command {
        /** Stores a word and answers with it. */
        record Write(String name, String word) implements Command {}

        record Erase(String name) implements Command {}

        record EraseAll() implements Command {}

        record Read(String name) implements Command {}

        record Refuse(ErrorCode error) implements Command {}

        /** Parks the request until a {@link Call} with the same key. */
        record Wait(String waiterKey) implements Command {}

        /** Stores a word and answers the request parked under the key. */
        record Call(String waiterKey, String word) implements Command {}

        record SetTimer(String name, long deadlineMs) implements Command {}

        record CancelTimer(String name) implements Command {}

        /** Stores a word and asks for a {@link Sending}. */
        record Send(String name, String word) implements Command {}

        record BreakDown() implements Command {}

        record ExhaustStack() implements Command {}

        /** Returns an event that {@link #apply} refuses. */
        record DecideOnNonsense() implements Command {}

        record ClusterChanged(int topics, boolean first) implements Command {}
    }

    sealed interface Event extends CoordinatorEvent {
        record Stored(CoordinatorRecord stored) implements Event {
            @Override
            public Optional<CoordinatorRecord> record() {
                return Optional.of(stored);
            }
        }

        record Nonsense() implements Event {
            @Override
            public Optional<CoordinatorRecord> record() {
                return Optional.empty();
            }
        }

        record Saw(String what) implements Event {
            @Override
            public Optional<CoordinatorRecord> record() {
                return Optional.empty();
            }
        }
    }

    /** An effect that the test records. */
    record Sending(String name) implements Effect {}

    record Alarm(String name) implements TimerCommand.Key {}

    static Event written(String name, String word) {
        return new Event.Stored(CoordinatorRecord.of(key(name), new OffsetCommitValue().metadata(word), 4));
    }

    static OffsetCommitKey key(String name) {
        return new OffsetCommitKey().group(name).topic("diary");
    }

    @Override
    public CoordinatorDecision<Event, String> decide(Command command, long nowMs) {
        return switch (command) {
            case Command.Write write ->
                CoordinatorDecision.reply(List.of(written(write.name(), write.word())), write.word());
            case Command.Erase erase ->
                CoordinatorDecision.reply(
                        List.of(new Event.Stored(CoordinatorRecord.tombstone(key(erase.name())))), "erased");
            case Command.EraseAll all ->
                CoordinatorDecision.<Event, String>reply(
                                words.keySet().stream()
                                        .map(name -> (Event) new Event.Stored(CoordinatorRecord.tombstone(key(name))))
                                        .toList(),
                                "erased")
                        .divisible();
            case Command.Read read -> CoordinatorDecision.reply(words.getOrDefault(read.name(), "nothing"));
            case Command.Refuse refuse -> CoordinatorDecision.reject(refuse.error());
            case Command.Wait wait ->
                new CoordinatorDecision<>(List.of(), new Outcome.Park<>(wait.waiterKey()), List.of(), List.of());
            case Command.Call call ->
                new CoordinatorDecision<>(
                        List.of(written(call.waiterKey(), call.word())),
                        new Outcome.Reply<>("called"),
                        List.of(new Wake<>(call.waiterKey(), call.word())),
                        List.of());
            case Command.SetTimer set ->
                CoordinatorDecision.<Event, String>reply("set")
                        .withTimers(List.of(new TimerCommand.Set(new Alarm(set.name()), set.deadlineMs())));
            case Command.CancelTimer cancel ->
                CoordinatorDecision.<Event, String>reply("cancelled")
                        .withTimers(List.of(new TimerCommand.Cancel(new Alarm(cancel.name()))));
            case Command.Send send ->
                CoordinatorDecision.<Event, String>reply(List.of(written(send.name(), send.word())), send.word())
                        .withEffects(List.of(new Sending(send.name())));
            case Command.BreakDown breakDown -> throw new IllegalStateException("as asked");
            case Command.ExhaustStack exhaustStack -> throw new StackOverflowError("as asked");
            case Command.DecideOnNonsense nonsense -> CoordinatorDecision.reply(List.of(new Event.Nonsense()), "done");
            case Command.ClusterChanged change ->
                new CoordinatorDecision<>(
                        List.of(new Event.Saw(change.topics() + (change.first() ? " topics at first" : " topics"))),
                        new Outcome.Nothing<>(),
                        List.of(),
                        List.of());
        };
    }

    @Override
    public CoordinatorDecision<Event, String> due(TimerCommand.Key timer, long nowMs, long expiryMs) {
        if (words.containsKey(SPEECHLESS)) {
            throw new IllegalStateException("as asked");
        }
        return new CoordinatorDecision<>(
                List.of(written(((Alarm) timer).name(), "rang at " + nowMs)),
                new Outcome.Nothing<>(),
                List.of(),
                List.of());
    }

    @Override
    public void apply(Event event) {
        switch (event) {
            case Event.Stored stored -> apply(stored.stored());
            case Event.Nonsense nonsense -> throw new IllegalStateException("this event cannot be applied");
            case Event.Saw saw -> seen.add(saw.what());
        }
    }

    private void apply(CoordinatorRecord record) {
        String name = ((OffsetCommitKey) record.key()).group();
        if (record.value().isEmpty()) {
            words.remove(name);
        } else {
            words.put(name, ((OffsetCommitValue) record.value().get().message()).metadata());
        }
    }

    @Override
    public long heapBytes() {
        return words.size();
    }

    @Override
    public boolean admits(List<Event> events, Account account) {
        return account.admitsNew(events.size());
    }

    @Override
    public boolean admitsPending(List<Event> events, Account account) {
        return admits(events, account);
    }

    @Override
    public void applyPending(long producerId, Event event) {
        pending.computeIfAbsent(producerId, any -> new ArrayList<>()).add(event);
    }

    @Override
    public void endTransaction(long producerId, boolean committed) {
        List<Event> events = pending.remove(producerId);
        if (committed && events != null) {
            events.forEach(this::apply);
        }
    }

    @Override
    public CoordinatorDecision<Event, String> loaded(long nowMs) {
        List<TimerCommand> timers = words.containsKey(PATIENCE_MS)
                ? List.of(
                        new TimerCommand.Set(new Alarm(PATIENCE_ENDED), nowMs + Long.parseLong(words.get(PATIENCE_MS))))
                : List.of();
        return new CoordinatorDecision<>(List.of(new Event.Saw("loaded")), new Outcome.Nothing<>(), List.of(), timers);
    }

    /** Creates the diaries, and records the effects that they ask for. */
    static final class Kind implements CoordinatorKind<Command, Event, String> {
        static final String TOPIC = "__consumer_offsets";

        final Map<Integer, Diary> machines = new TreeMap<>();
        final Compression compression;
        final List<String> sendings = new ArrayList<>();
        boolean losesRecords = true;
        EffectOrigin<Command> latestOrigin;

        Kind(Compression compression) {
            this.compression = compression;
        }

        @Override
        public StateKind stateKind() {
            return StateKind.GROUPS;
        }

        @Override
        public String topic() {
            return TOPIC;
        }

        @Override
        public int partitionsByDefault() {
            return 3;
        }

        @Override
        public Compression compression() {
            return compression;
        }

        @Override
        public int commitTimeoutMs() {
            return 5_000;
        }

        @Override
        public CoordinatorMachine<Command, Event, String> newMachine(int partition) {
            Diary diary = new Diary();
            machines.put(partition, diary);
            return diary;
        }

        @Override
        public Optional<Event> read(ByteBuffer key, ByteBuffer value) {
            WireReader keyReader = new WireReader(key.duplicate());
            if (keyReader.readInt16() != GroupRecordType.OFFSET_COMMIT.id()) {
                return Optional.empty();
            }
            OffsetCommitKey name = OffsetCommitKey.read(keyReader, 0);
            if (value == null) {
                return Optional.of(new Event.Stored(CoordinatorRecord.tombstone(name)));
            }
            WireReader valueReader = new WireReader(value.duplicate());
            short version = valueReader.readInt16();
            return Optional.of(new Event.Stored(
                    CoordinatorRecord.of(name, OffsetCommitValue.read(valueReader, version), version)));
        }

        @Override
        public boolean canLoseRecords() {
            return losesRecords;
        }

        @Override
        public void carryOut(Effect effect, EffectOrigin<Command> origin) {
            sendings.add(((Sending) effect).name() + " in epoch " + origin.leaderEpoch());
            latestOrigin = origin;
        }

        @Override
        public Command clusterChanged(ClusterImage image, Optional<ImageDelta> delta) {
            return new Command.ClusterChanged(image.topics().all().size(), delta.isEmpty());
        }
    }
}
