package io.ottla.broker.cli.restore.tier;

import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Limits;
import io.ottla.broker.cli.restore.Restore;
import io.ottla.broker.cli.restore.Target;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.storage.remote.Bucket;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** One run of {@code ottla remote restore}. It leaves out a topic that the cluster refuses, and restores the others. */
public final class RemoteRestore {
    private final Bucket bucket;
    private final Job job;
    private final TargetCluster cluster;
    private List<StoredTopic> restored = List.of();

    /**
     * The user's choice.
     *
     * @param topics none for all
     * @param accepted the gaps that do not stop the restore
     */
    public record Order(List<String> topics, boolean takesOver, boolean isDryRun, Set<String> accepted) {}

    public RemoteRestore(
            Bucket bucket, BrokerCalls brokers, ClientClock clock, RandomGenerator random, Consumer<String> out) {
        this.bucket = bucket;
        this.job = new Job(clock, random, Limits.USUAL, Runnable::run, out);
        this.cluster = new TargetCluster(brokers, job);
        job.onProblem(problem -> job.say("PROBLEM: " + problem));
    }

    /**
     * Restores all that it can, and returns a line for each thing that it could not.
     *
     * @throws IOException when the bucket or the cluster is out of reach
     */
    public List<String> run(Order order) throws IOException, InterruptedException {
        try {
            restore(order);
            return job.problems();
        } catch (LastingException refused) {
            return Stream.concat(job.problems().stream(), Stream.of(refused.getMessage()))
                    .toList();
        }
    }

    /** The topics that {@link #run} has brought back, also if it has failed afterwards. After a dry run, those that it would. */
    public List<String> restoredTopics() {
        return restored.stream().map(StoredTopic::name).toList();
    }

    private void restore(Order order) throws IOException, InterruptedException {
        String clusterId = cluster.survey();
        Optional<String> otherOwner = bucket.owner().filter(owner -> !owner.equals(clusterId));
        TopicChoice choice = new TopicChoice(bucket, cluster, job);
        if (order.topics().isEmpty() && choice.allNames().isEmpty() && !(order.takesOver() && otherOwner.isPresent())) {
            throw new LastingException(
                    "the bucket has no topics; check its name and rsm.config.key.prefix. For a backup, see 'ottla backup restore'");
        }
        var source = new BucketSource(bucket, cluster, job, choice.firstIds(), order.accepted());
        var restore = new Restore(cluster.calls(), job, source);
        choose(order.topics(), choice, restore, source);
        boolean areAllPlanned = job.problems().isEmpty();
        restore.check(order.accepted());
        var report = new BucketReport(job, source.chosen());
        if (order.isDryRun()) {
            restored = List.copyOf(source.chosen().values());
            report.tellDryRun();
            return;
        }
        try {
            restore.run(Restore.OnRefusal.SKIP_TOPIC, report);
        } finally {
            restored = source.filled();
        }
        if (otherOwner.isPresent() && order.takesOver()) {
            takeOver(
                    otherOwner.get(),
                    clusterId,
                    areAllPlanned && restored.size() == source.chosen().size());
        } else if (otherOwner.isPresent()) {
            job.say("The bucket belongs to the cluster " + otherOwner.get()
                    + ". This cluster only reads it, and keeps new"
                    + " records on its disks. If the other one is gone, run the command again with --take-over.");
        }
        report.tellResult(restored);
    }

    private void choose(List<String> named, TopicChoice choice, Restore restore, BucketSource source)
            throws IOException, InterruptedException {
        List<String> names =
                named.isEmpty() ? choice.allNames() : named.stream().distinct().toList();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            job.say("Topic " + (i + 1) + " of " + names.size() + ": " + name);
            Restore.attempt(job, "the topic " + name, () -> {
                Optional<StoredTopic> topic = choice.choose(name);
                if (topic.isPresent() && topic.get().partitionCount() == 0 && named.isEmpty()) {
                    job.say(
                            "  It is left out: the bucket has neither its settings nor a complete segment. Its objects stay.");
                } else if (topic.isPresent()) {
                    add(topic.get(), restore, source);
                } else if (named.isEmpty()) {
                    job.say("  It exists already, and stays as it is.");
                } else {
                    throw new LastingException("it exists already, and a restore never overwrites a topic");
                }
            });
        }
    }

    private void add(StoredTopic stored, Restore restore, BucketSource source)
            throws IOException, InterruptedException {
        // The user may write both NAME and NAME-ID.
        StoredTopic namesake = source.chosen().get(stored.name());
        if (namesake != null) {
            if (!namesake.id().equals(stored.id())) {
                throw new LastingException("--topic also names another topic with the name " + stored.name());
            }
            return;
        }
        var topic = new BucketTopic(stored, cluster, job);
        Optional<Target> begun = cluster.patiently(topic::findCreated);
        if (begun.isPresent()) {
            job.say("  It exists already, from an earlier restore, and is not overwritten.");
            restore.resume(begun.get());
        } else if (stored.partitionCount() == 0) {
            throw new LastingException("the bucket has neither its settings nor a complete segment");
        } else if (stored.saved().isEmpty()) {
            job.say(
                    "  The bucket lacks its settings. It keeps all records until you set retention.ms and local.retention.ms."
                            + " It had more partitions if the last ones never uploaded.");
            restore.plan(topic);
        } else {
            restore.plan(topic).forEach(adjustment -> job.say("  " + adjustment.text() + "."));
        }
        source.add(stored);
    }

    /** This is the last step, since an owner applies its retention to the bucket. */
    private void takeOver(String owner, String clusterId, boolean areAllTopicsBack) throws IOException {
        if (areAllTopicsBack) {
            bucket.claim(clusterId);
            job.say("Took the bucket over from the cluster " + owner + ". Do not start that cluster again.");
        } else {
            job.problem(
                    "the bucket is not taken over while a topic fails. To go on without that topic, name the others with --topic");
        }
    }
}
