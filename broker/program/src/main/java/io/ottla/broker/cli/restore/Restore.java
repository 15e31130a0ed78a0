package io.ottla.broker.cli.restore;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.SavedState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** One run of a restore. */
public final class Restore {

    private final Bucket bucket;
    private final Target target;
    private final RandomGenerator random;
    private final Report report;

    /** The topics that are created, and those of them whose partitions are ready. */
    private final List<StoredTopic> created = new ArrayList<>();

    private final List<StoredTopic> restored = new ArrayList<>();

    public Restore(Bucket bucket, Target target, RandomGenerator random, Consumer<String> out) {
        this.bucket = bucket;
        this.target = target;
        this.random = random;
        this.report = new Report(out);
    }

    /**
     * Restores all that it can, and returns a line for each thing that it could not.
     *
     * @param topics none for all
     * @throws IOException when the bucket or the cluster is out of reach
     */
    public List<String> run(List<String> topics, boolean takesOver) throws IOException, InterruptedException {
        String clusterId;
        try {
            clusterId = target.survey();
        } catch (LastingException refused) {
            return List.of(refused.getMessage());
        }
        Optional<String> otherOwner = bucket.owner().filter(owner -> !owner.equals(clusterId));
        TopicChoice choice = new TopicChoice(bucket, target, report);
        if (topics.isEmpty() && choice.allNames().isEmpty() && !(takesOver && otherOwner.isPresent())) {
            return List.of("the bucket has no topics; check its name and rsm.config.key.prefix");
        }
        createTopics(topics, choice, new TopicCreation(target, random, report));
        boolean areAllCreated = report.problems().isEmpty();
        for (StoredTopic topic : created) {
            report.attempt("the topic " + topic.name(), () -> completePartitions(topic));
        }
        restoreGroups();
        if (otherOwner.isPresent()) {
            if (takesOver) {
                takeOver(otherOwner.get(), clusterId, areAllCreated && restored.size() == created.size());
            } else {
                report.say("The bucket belongs to the cluster " + otherOwner.get()
                        + ". This cluster only reads it, and keeps new"
                        + " records on its disks. If the other one is gone, run the command again with --take-over.");
            }
        }
        summarize();
        return report.problems();
    }

    /** The topics that {@link #run} has brought back, also if it has failed afterwards. */
    public List<String> restoredTopics() {
        return restored.stream().map(StoredTopic::name).toList();
    }

    private void createTopics(List<String> named, TopicChoice choice, TopicCreation creation)
            throws IOException, InterruptedException {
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
                    creation.create(topic.get());
                    created.add(topic.get());
                } else if (named.isEmpty()) {
                    report.say("  It exists already, and stays as it is.");
                } else {
                    throw new LastingException("it exists already, and a restore never overwrites a topic");
                }
            });
        }
    }

    private void completePartitions(StoredTopic topic) throws IOException, InterruptedException {
        for (StoredPartition partition : topic.partitions()) {
            new PartitionRestore(target, report).complete(partition);
        }
        restored.add(topic);
    }

    private void restoreGroups() throws IOException, InterruptedException {
        Set<RemotePartition> partitions = restored.stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(StoredPartition::name)
                .collect(Collectors.toSet());
        if (!partitions.isEmpty()) {
            new GroupRestore(target, report).restore(new SavedState(bucket), partitions);
        }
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
