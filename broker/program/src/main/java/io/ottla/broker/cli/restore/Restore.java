package io.ottla.broker.cli.restore;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.transfer.TargetWriter;
import io.ottla.broker.transfer.stock.TargetStock;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.SavedOffset;
import io.ottla.storage.remote.SavedState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One run of a restore. */
public final class Restore {

    private final Bucket bucket;
    private final Target target;
    private final RandomGenerator random;
    private final Report report;

    /** The topics that are created, and those of them whose partitions are ready. */
    private final List<StoredTopic> created = new ArrayList<>();

    private final List<StoredTopic> restored = new ArrayList<>();

    /**
     * The user's choice.
     *
     * @param topics none for all
     * @param accepted the gaps that do not stop the restore
     */
    public record Order(List<String> topics, boolean takesOver, boolean isDryRun, Set<String> accepted) {}

    /** @param plan empty if an earlier restore has created the topic */
    private record Chosen(StoredTopic topic, Optional<TargetWriter.Plan> plan) {}

    public Restore(Bucket bucket, Target target, RandomGenerator random, Consumer<String> out) {
        this.bucket = bucket;
        this.target = target;
        this.random = random;
        this.report = new Report(out);
    }

    /**
     * Restores all that it can, and returns a line for each thing that it could not.
     *
     * @throws IOException when the bucket or the cluster is out of reach
     */
    public List<String> run(Order order) throws IOException, InterruptedException {
        try {
            restore(order);
            return report.problems();
        } catch (LastingException refused) {
            return Stream.concat(report.problems().stream(), Stream.of(refused.getMessage()))
                    .toList();
        }
    }

    private void restore(Order order) throws IOException, InterruptedException {
        String clusterId = target.survey();
        Optional<String> otherOwner = bucket.owner().filter(owner -> !owner.equals(clusterId));
        TopicChoice choice = new TopicChoice(bucket, target, report);
        if (order.topics().isEmpty() && choice.allNames().isEmpty() && !(order.takesOver() && otherOwner.isPresent())) {
            throw new LastingException(
                    "the bucket has no topics; check its name and rsm.config.key.prefix. For a backup, see 'ottla backup restore'");
        }
        TopicCreation creation = new TopicCreation(target, random, report);
        List<Chosen> chosen = plan(order.topics(), choice, creation);
        boolean areAllPlanned = report.problems().isEmpty();
        List<StoredTopic> topics = chosen.stream().map(Chosen::topic).toList();
        List<SavedOffset> offsets = topics.stream().anyMatch(StoredTopic::isTiered) ? savedOffsets() : List.of();
        TargetStock stock = target.patiently(() -> new BucketStock(topics, choice.firstIds(), byGroup(offsets.stream()))
                .take(target.calls(), target.nowMs()));
        if (stock.needsSchemas(order.accepted()) && !usesSchemas(topics)) {
            stock.doWithoutSchemas();
        }
        stock.settle(order.accepted(), report::say);
        if (order.isDryRun()) {
            topics.stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .forEach(stored ->
                            stored.problemsFrom(stored.notedStartOffset()).forEach(report::problem));
            restored.addAll(topics);
            report.say("Would restore " + Report.count(topics.size(), "topic") + ". Nothing was changed.");
            return;
        }
        create(chosen, creation);
        restoreGroups(offsets, stock.leftGroups());
        if (otherOwner.isPresent()) {
            if (order.takesOver()) {
                takeOver(otherOwner.get(), clusterId, areAllPlanned && restored.size() == chosen.size());
            } else {
                report.say("The bucket belongs to the cluster " + otherOwner.get()
                        + ". This cluster only reads it, and keeps new"
                        + " records on its disks. If the other one is gone, run the command again with --take-over.");
            }
        }
        summarize();
    }

    private boolean usesSchemas(List<StoredTopic> topics) throws IOException {
        for (StoredTopic topic : topics) {
            if (topic.showsSchemas(bucket)) {
                return true;
            }
        }
        return false;
    }

    /** The topics that {@link #run} has brought back, also if it has failed afterwards. After a dry run, those that it would. */
    public List<String> restoredTopics() {
        return restored.stream().map(StoredTopic::name).toList();
    }

    private List<Chosen> plan(List<String> named, TopicChoice choice, TopicCreation creation)
            throws IOException, InterruptedException {
        List<Chosen> chosen = new ArrayList<>();
        List<String> names =
                named.isEmpty() ? choice.allNames() : named.stream().distinct().toList();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            report.say("Topic " + (i + 1) + " of " + names.size() + ": " + name);
            report.attempt("the topic " + name, () -> {
                Optional<StoredTopic> topic = choice.choose(name);
                if (topic.isPresent() && topic.get().partitionCount() == 0 && named.isEmpty()) {
                    report.say(
                            "  It is left out: the bucket has neither its settings nor a complete segment. Its objects stay.");
                } else if (topic.isPresent()) {
                    chosen.add(new Chosen(topic.get(), creation.plan(topic.get())));
                } else if (named.isEmpty()) {
                    report.say("  It exists already, and stays as it is.");
                } else {
                    throw new LastingException("it exists already, and a restore never overwrites a topic");
                }
            });
        }
        return chosen;
    }

    private List<SavedOffset> savedOffsets() throws IOException {
        return new SavedState(bucket)
                .offsets(reason -> report.problem(reason + ", so the offsets of its groups are not restored"));
    }

    private void create(List<Chosen> chosen, TopicCreation creation) throws IOException, InterruptedException {
        for (Chosen each : chosen) {
            report.attempt("the topic " + each.topic().name(), () -> {
                if (each.plan().isPresent()) {
                    creation.create(each.topic(), each.plan().get());
                }
                created.add(each.topic());
            });
        }
        for (StoredTopic topic : created) {
            report.attempt("the topic " + topic.name(), () -> completePartitions(topic));
        }
    }

    private void completePartitions(StoredTopic topic) throws IOException, InterruptedException {
        for (StoredPartition partition : topic.partitions()) {
            new PartitionRestore(target, report).complete(partition);
        }
        restored.add(topic);
    }

    private void restoreGroups(List<SavedOffset> offsets, Set<String> leftGroups)
            throws IOException, InterruptedException {
        Set<RemotePartition> partitions = restored.stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(StoredPartition::name)
                .collect(Collectors.toSet());
        if (!partitions.isEmpty()) {
            var due = offsets.stream()
                    .filter(offset -> partitions.contains(offset.partition()))
                    .filter(offset -> !leftGroups.contains(offset.group().id()))
                    .sorted(Comparator.comparing(offset -> offset.group().id()));
            new GroupRestore(target, report).restore(byGroup(due));
        }
    }

    private static Map<SavedOffset.Group, List<SavedOffset>> byGroup(Stream<SavedOffset> offsets) {
        return offsets.collect(Collectors.groupingBy(SavedOffset::group, LinkedHashMap::new, Collectors.toList()));
    }

    /** This is the last step, since an owner applies its retention to the bucket. */
    private void takeOver(String owner, String clusterId, boolean areAllTopicsBack) throws IOException {
        if (areAllTopicsBack) {
            bucket.claim(clusterId);
            report.say("Took the bucket over from the cluster " + owner + ". Do not start that cluster again.");
        } else {
            report.problem(
                    "the bucket is not taken over while a topic fails. To go on without that topic, name the others with --topic");
        }
    }

    private void summarize() {
        long untiered = restored.stream().filter(topic -> !topic.isTiered()).count();
        report.say("Restored " + Report.count(restored.size(), "topic")
                + (untiered == 0 ? "." : ", " + untiered + " of them with settings only."));
        if (!restored.isEmpty()) {
            report.say(
                    "Not restored: records that were not uploaded, users, ACLs, quotas, and the settings of brokers and groups."
                            + " The last transactions may be in only some of their partitions.");
        }
    }
}
