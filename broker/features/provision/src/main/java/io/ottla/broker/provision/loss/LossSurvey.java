package io.ottla.broker.provision.loss;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.loss.RecordLoss.Doubt;
import io.ottla.controller.configdef.RetentionLimits;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Counts the records that a change deletes, by the requests of any client. The topics of one survey share their
 * requests. A broker that fails makes its part unknown, and never stops the change. For one use.
 */
public final class LossSurvey {
    /** A date costs a fetch of a batch. So only the partitions of a topic that lose most are asked. */
    private static final int DATED_PARTITIONS_MAX = 16;

    private final BrokerCalls brokers;
    private final Map<TopicPartition, Cut> cuts = new TreeMap<>();
    private final Map<String, Set<Doubt>> doubts = new TreeMap<>();
    private final Set<String> readable = new HashSet<>();

    /** The brokers that have failed once. Each further question could cost another timeout. */
    private final Set<Integer> silent = new HashSet<>();

    /** The cuts that end at a known time. The others need a look at their last record. */
    private final Map<TopicPartition, Long> timesMs = new HashMap<>();

    private interface Question {
        Map<TopicPartition, Long> ask(int leader, List<TopicPartition> partitions) throws IOException;
    }

    private LossSurvey(BrokerCalls brokers) {
        this.brokers = brokers;
    }

    /**
     * Returns the loss of each topic. Retention deletes only whole segments, so fewer records may go at once.
     *
     * @param limits by topic
     */
    public static Map<String, RecordLoss> ofRetention(
            BrokerCalls brokers, Map<String, RetentionLimits> limits, long nowMs) throws IOException {
        Map<String, RetentionLimits> deleting = new TreeMap<>(limits);
        deleting.values().removeIf(RetentionLimits::keepAll);
        LossSurvey survey = new LossSurvey(brokers);
        survey.readOffsets(deleting.keySet());
        survey.cutByTime(deleting, nowMs);
        survey.cutBySize(deleting);
        Map<String, RecordLoss> losses = survey.losses();
        limits.keySet().forEach(topic -> losses.putIfAbsent(topic, RecordLoss.NONE));
        return losses;
    }

    /** @param offsets the first offset that stays, for partitions of the topic */
    static RecordLoss before(BrokerCalls brokers, String topic, Map<TopicPartition, Long> offsets) throws IOException {
        LossSurvey survey = new LossSurvey(brokers);
        survey.readOffsets(Set.of(topic));
        survey.cuts.replaceAll((partition, cut) -> cut.upTo(offsets.getOrDefault(partition, 0L)));
        return survey.losses().get(topic);
    }

    private void readOffsets(Set<String> topics) throws IOException {
        if (topics.isEmpty()) {
            return;
        }
        topics.forEach(topic -> doubts.put(topic, EnumSet.noneOf(Doubt.class)));
        List<LedPartition> logs = new ArrayList<>();
        for (var topic : Topics.withRights(brokers, topics).topics()) {
            logs.addAll(LedPartition.allOf(topic));
            if (topic.partitions().isEmpty()) {
                doubts.get(topic.name()).add(Doubt.OFFSETS);
            } else if (Topics.mayRead(topic)) {
                readable.add(topic.name());
            }
        }
        Map<TopicPartition, Long> starts = offsets(logs, PartitionReads.EARLIEST);
        Map<TopicPartition, Long> ends = offsets(logs, PartitionReads.LATEST);
        for (LedPartition log : logs) {
            TopicPartition name = log.partition();
            if (starts.containsKey(name) && ends.containsKey(name)) {
                cuts.put(name, new Cut(log, starts.get(name), starts.get(name), ends.get(name)));
            } else {
                doubts.get(name.topic()).add(Doubt.OFFSETS);
            }
        }
    }

    /** No segment goes from the first record on that is young enough. */
    private void cutByTime(Map<String, RetentionLimits> limits, long nowMs) {
        var byRetention = logsWithRecords(topic -> limits.get(topic).ms() < nowMs).stream()
                .collect(Collectors.groupingBy(
                        log -> limits.get(log.partition().topic()).ms(), TreeMap::new, Collectors.toList()));
        byRetention.forEach((retentionMs, logs) -> {
            Map<TopicPartition, Long> firstYoung = offsets(logs, nowMs - retentionMs);
            for (LedPartition log : logs) {
                TopicPartition name = log.partition();
                Long offset = firstYoung.get(name);
                if (offset == null) {
                    doubts.get(name.topic()).add(Doubt.OFFSETS);
                } else {
                    cuts.put(name, cuts.get(name).upTo(offset < 0 ? Long.MAX_VALUE : offset));
                    timesMs.put(name, nowMs - retentionMs);
                }
            }
        });
    }

    private void cutBySize(Map<String, RetentionLimits> limits) {
        List<LedPartition> logs = logsWithRecords(topic -> limits.get(topic).bytes() != RetentionLimits.NO_LIMIT);
        Map<TopicPartition, Long> localStarts = offsets(logs, PartitionReads.EARLIEST_LOCAL);
        Map<TopicPartition, Long> sizes = askLeaders(
                logs,
                (leader, own) -> Nodes.sizes(Nodes.folders(brokers, leader, own).value()));
        for (LedPartition log : logs) {
            TopicPartition name = log.partition();
            Cut cut = cuts.get(name);
            OptionalLong first = sizes.containsKey(name)
                    ? cut.firstWithin(
                            limits.get(name.topic()).bytes(),
                            localStarts.getOrDefault(name, cut.start()),
                            sizes.get(name))
                    : OptionalLong.empty();
            if (first.isEmpty()) {
                doubts.get(name.topic()).add(Doubt.SIZES);
            } else if (first.getAsLong() > cut.firstKept()) {
                cuts.put(name, cut.upTo(first.getAsLong()));
                timesMs.remove(name);
                doubts.get(name.topic()).add(Doubt.ESTIMATE);
            }
        }
    }

    private List<LedPartition> logsWithRecords(Predicate<String> isWanted) {
        return cuts.values().stream()
                .filter(cut -> cut.firstKept() < cut.end())
                .map(Cut::log)
                .filter(log -> isWanted.test(log.partition().topic()))
                .toList();
    }

    private Map<TopicPartition, Long> offsets(Collection<LedPartition> logs, long timestamp) {
        return askLeaders(
                logs,
                (leader, own) -> PartitionReads.offsetsAt(brokers, leader, own, timestamp)
                        .found());
    }

    /** Leaves out the partitions whose leader does not answer. */
    private Map<TopicPartition, Long> askLeaders(Collection<LedPartition> logs, Question question) {
        Map<Integer, List<TopicPartition>> leaders = LedPartition.byLeader(logs);
        leaders.keySet().removeAll(silent);
        var round = brokers.visitEach(leaders.keySet(), leader -> question.ask(leader, leaders.get(leader)));
        silent.addAll(round.failures().keySet());
        Map<TopicPartition, Long> found = new HashMap<>();
        round.answers().values().forEach(found::putAll);
        return found;
    }

    private Map<String, RecordLoss> losses() throws IOException {
        List<Cut> all = List.copyOf(cuts.values());
        Readers readers = new Readers(all);
        if (all.stream().anyMatch(cut -> cut.count() > 0)) {
            readers.ask(brokers, silent);
        }
        var byTopic = all.stream()
                .collect(Collectors.groupingBy(cut -> cut.log().partition().topic()));
        Map<String, RecordLoss> losses = new TreeMap<>();
        doubts.forEach((topic, doubted) -> {
            List<Cut> own = byTopic.getOrDefault(topic, List.of());
            if (!readers.isComplete()) {
                doubted.add(Doubt.GROUPS);
            }
            long count = own.stream().mapToLong(Cut::count).sum();
            long total = own.stream().mapToLong(cut -> cut.end() - cut.start()).sum();
            losses.put(topic, new RecordLoss(count, total, untilMs(own), readers.unreadIn(topic), doubted));
        });
        return losses;
    }

    private long untilMs(List<Cut> ofTopic) {
        return ofTopic.stream()
                .filter(cut -> cut.count() > 0)
                .sorted(Comparator.comparingLong(Cut::count).reversed())
                .limit(DATED_PARTITIONS_MAX)
                .mapToLong(this::timeMsOf)
                .reduce(RecordLoss.NO_TIME, Math::max);
    }

    private long timeMsOf(Cut cut) {
        TopicPartition name = cut.log().partition();
        if (timesMs.containsKey(name) || !readable.contains(name.topic())) {
            return timesMs.getOrDefault(name, RecordLoss.NO_TIME);
        }
        try {
            return PartitionReads.fetch(brokers, cut.log(), cut.firstKept() - 1, 1)
                    .batches()
                    .filter(BatchCursor::hasCompleteBatch)
                    .map(batches -> RecordBatch.at(batches, batches.position()))
                    .filter(batch -> batch.magic() == RecordBatch.MAGIC)
                    .map(RecordBatch::maxTimestamp)
                    .orElse(RecordLoss.NO_TIME);
        } catch (IOException untold) {
            // The other partitions would each wait as long.
            readable.remove(name.topic());
            return RecordLoss.NO_TIME;
        }
    }
}
