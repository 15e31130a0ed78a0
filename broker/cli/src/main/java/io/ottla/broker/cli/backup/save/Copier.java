package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.TopicFacts;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.mirror.transfer.Leaders;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.peer.client.WaitingRecords;
import io.ottla.broker.text.Words;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ListOffsetsResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;

/** Sends the requests of {@link LogTask}s to the leaders, one at a time, until each task is over. */
final class Copier {
    /** A broker reads little of a longer request before its answer is full. */
    private static final int FETCHED_PARTITIONS_MAX = 250;

    private static final int LISTED_PARTITIONS_MAX = 2_000;

    private final BrokerCalls brokers;
    private final Job job;
    private final Sink sink;
    private final int answerBytesMax;
    private final Patience patience;
    private final Leaders known = new Leaders();

    /** The time since which the metadata lacks a topic. */
    private final Map<String, Long> missingSinceMs = new HashMap<>();

    private final Set<String> deletedTopics = new TreeSet<>();

    /** Stores batches. Its failure ends the run. */
    interface Sink {
        void accept(LogTask.Taken taken) throws IOException, InterruptedException;
    }

    Copier(BrokerCalls brokers, Job job, int answerBytesMax, Sink sink) {
        this.brokers = brokers;
        this.job = job;
        this.answerBytesMax = answerBytesMax;
        this.sink = sink;
        this.patience = job.patience();
    }

    boolean isDeleted(TopicFacts topic) {
        return deletedTopics.contains(topic.name());
    }

    /** Makes one attempt to find the logs' starts. */
    void locate(List<LogTask> tasks) {
        byLeader(tasks).forEach(this::locateAt);
    }

    private boolean locateAt(List<LogTask> led) {
        return list(led, LogTask.Step.LOCATE, PartitionReads.EARLIEST, LogTask::located);
    }

    /** Asks each broker for the leaders. One that is cut off from the controller would tell old ends as its own. */
    void learnLeaders() throws IOException {
        for (var broker : Topics.none(brokers).brokers()) {
            attempt(List.of(), calls -> Topics.all(calls.preferring(broker.nodeId())))
                    .ifPresent(known::learn);
        }
    }

    /** Gives up the tasks that are left once none has made progress for some time. */
    void copy(List<LogTask> tasks, Set<Long> undecidedProducers) throws IOException, InterruptedException {
        patience.noteProgress();
        List<LogTask> left = new ArrayList<>(tasks);
        while (!left.isEmpty()) {
            round(left, undecidedProducers);
            left.removeIf(LogTask::isOver);
            if (patience.isOver()) {
                left.forEach(LogTask::giveUp);
                left.clear();
            } else if (!left.isEmpty()) {
                job.progress(() -> "waiting for " + Words.firstOf(left.getFirst().name, left.size()) + ": "
                        + left.getFirst().fault());
                patience.pause();
            }
        }
    }

    private void round(List<LogTask> tasks, Set<Long> undecidedProducers) throws IOException, InterruptedException {
        long askedMs = job.clock().nowMs();
        ObjLongConsumer<LogTask> mark = (task, offset) -> {
            task.marked(offset, askedMs, undecidedProducers);
            task.markArrived(job.clock().nowMs());
        };
        List<List<LogTask>> reached = byLeader(tasks).stream()
                .filter(led -> locateAt(led) && list(led, LogTask.Step.MARK, PartitionReads.LATEST, mark))
                .toList();
        for (List<LogTask> led : reached) {
            List<LogTask> fetching = led.stream().filter(LogTask::fetches).toList();
            for (List<LogTask> some : Parts.ofAtMost(FETCHED_PARTITIONS_MAX, fetching)) {
                if (!drain(some, led)) {
                    break;
                }
            }
        }
    }

    private Collection<List<LogTask>> byLeader(List<LogTask> tasks) {
        Map<Integer, List<LogTask>> byLeader = new TreeMap<>();
        attempt(tasks, Topics::all).map(known::learn).ifPresent(leaders -> {
            for (LogTask task : tasks) {
                if (isGone(task.topic, leaders)) {
                    deletedTopics.add(task.topic.name());
                    task.giveUp();
                } else if (!task.isOver() && task.follow(leaders.of(task.name, task.topic.id()))) {
                    byLeader.computeIfAbsent(task.leader().brokerId(), first -> new ArrayList<>())
                            .add(task);
                }
            }
        });
        return byLeader.values();
    }

    private boolean isGone(TopicFacts topic, Leaders leaders) {
        if (leaders.has(topic.name(), topic.id())) {
            missingSinceMs.remove(topic.name());
            return false;
        }
        long steadyMs = job.clock().steadyMs();
        return steadyMs - missingSinceMs.computeIfAbsent(topic.name(), first -> steadyMs)
                >= job.limits().doubtMs();
    }

    /**
     * Asks for an offset of the tasks that are at this step. Returns false if their leader is silent.
     *
     * <p>No checksum covers the offset, and a wrong one would leave records out of the backup. So the leader is asked
     * twice, and the task gets the lower start or the higher end.
     */
    private boolean list(List<LogTask> led, LogTask.Step step, long timestamp, ObjLongConsumer<LogTask> then) {
        for (List<LogTask> some : Parts.ofAtMost(
                LISTED_PARTITIONS_MAX,
                led.stream().filter(task -> task.step() == step).toList())) {
            Map<TopicPartition, Integer> epochs = new LinkedHashMap<>();
            some.forEach(task -> epochs.put(task.name, task.leader().epoch()));
            var request = PartitionReads.request(epochs, timestamp);
            if (some.stream().anyMatch(task -> task.topic.isDelayed())) {
                WaitingRecords.addTo(request);
            }
            var first = askLeader(led, request, ListOffsetsResponse.class).map(PartitionReads::offsetsIn);
            var second = first.flatMap(any -> askLeader(led, request, ListOffsetsResponse.class))
                    .map(PartitionReads::offsetsIn);
            if (second.isEmpty()) {
                return false;
            }
            for (LogTask task : some) {
                OptionalLong earlier = offsetFor(task, first.orElseThrow());
                OptionalLong later = earlier.isPresent() ? offsetFor(task, second.get()) : earlier;
                if (later.isPresent() && later.getAsLong() < earlier.getAsLong()) {
                    task.setBack("its leader's offsets go back");
                } else if (later.isPresent()) {
                    then.accept(task, (step == LogTask.Step.LOCATE ? earlier : later).getAsLong());
                }
            }
        }
        return true;
    }

    /** Empty after an error, of which the task is told. */
    private static OptionalLong offsetFor(LogTask task, Map<TopicPartition, Reply<Long>> offsets) {
        Reply<Long> reply = offsets.get(task.name);
        if (reply != null && reply.isOk() && reply.value() >= 0) {
            return OptionalLong.of(reply.value());
        }
        task.refused(reply == null || reply.isOk() ? ErrorCode.OFFSET_NOT_AVAILABLE : reply.error());
        return OptionalLong.empty();
    }

    /** Fetches while the answers have records. Returns false if the leader is silent. */
    private boolean drain(List<LogTask> some, List<LogTask> led) throws IOException, InterruptedException {
        List<LogTask> asking = some;
        do {
            long askedMs = job.clock().nowMs();
            var fetch = new SharedFetch(asking);
            Optional<FetchResponse> answer = askLeader(
                    led, fetch.request(answerBytesMax, (int) job.limits().doubtMs() / 6), FetchResponse.class);
            if (answer.isEmpty()) {
                return false;
            }
            asking = take(fetch.partsOf(answer.get()), askedMs);
        } while (!asking.isEmpty() && !patience.isOver());
        return true;
    }

    /** Returns the tasks for the next fetch: those that have advanced, and those for which the answer had no room. */
    private List<LogTask> take(List<SharedFetch.Part> parts, long askedMs) throws IOException, InterruptedException {
        boolean hasRecords = parts.stream().anyMatch(part -> part.records().hasRemaining());
        List<LogTask> next = new ArrayList<>();
        for (SharedFetch.Part part : parts) {
            LogTask task = part.task();
            long askedOffset = task.fetchOffset();
            boolean wasBehind = task.offsetsLeft() > 0;
            Optional<LogTask.Taken> taken =
                    task.take(part.data(), part.records(), askedMs, job.clock().nowMs());
            if (taken.isPresent()) {
                sink.accept(taken.get());
            }
            // Records after the goal are no progress. They would keep coming while a transaction hangs.
            if (taken.isPresent() && wasBehind) {
                patience.noteProgress();
            }
            if (!hasRecords) {
                task.noteEmptyAnswer(
                        part.data().highWatermark(),
                        job.limits().doubtMs(),
                        job.clock().nowMs());
            } else if (task.fetches()
                    && task.fetchOffset() < part.data().highWatermark()
                    && (task.fetchOffset() > askedOffset || !part.hasWholeBatch())) {
                next.add(task);
            }
        }
        return parts.stream().anyMatch(SharedFetch.Part::hasWholeBatch) ? next : List.of();
    }

    private <R> Optional<R> askLeader(List<LogTask> led, ApiMessage request, Class<R> answer) {
        return attempt(led, calls -> calls.ask(led.getFirst().leader().brokerId(), request, answer));
    }

    private <R> Optional<R> attempt(List<LogTask> concerned, BrokerCalls.Question<R> question) {
        try {
            return Optional.of(question.ask(brokers));
        } catch (IOException silent) {
            concerned.forEach(task -> task.setBack(silent.getMessage()));
            return Optional.empty();
        }
    }
}
