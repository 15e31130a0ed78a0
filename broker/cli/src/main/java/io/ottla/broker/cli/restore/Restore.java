package io.ottla.broker.cli.restore;

import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.mirror.transfer.Adjustment;
import io.ottla.broker.mirror.transfer.TargetWriter;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.TargetStock;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One run of a restore. A command names its topics by {@link #plan} and {@link #resume}, and calls {@link #check}. Up to
 * there nothing has changed, so a dry run ends. Otherwise the command calls {@link #run}.
 */
public final class Restore {
    private final BrokerCalls brokers;
    private final Job job;
    private final Source source;
    private final TargetWriter writer;
    private final List<TopicCreation> creations = new ArrayList<>();

    /** The topics that exist in the cluster. */
    private final List<Target> targets = new ArrayList<>();

    /** The groups whose gaps the user has accepted. */
    private Set<String> leftGroups = Set.of();

    /** What follows if the cluster refuses to create a topic. */
    public enum OnRefusal {
        STOP,
        SKIP_TOPIC
    }

    public Restore(BrokerCalls brokers, Job job, Source source) {
        this.brokers = brokers;
        this.job = job;
        this.source = source;
        this.writer = job.writerTo(brokers);
    }

    /**
     * Runs a step whose refusal concerns only one subject, such as "the topic orders". After a refusal, notes a problem and
     * returns false.
     */
    public static boolean attempt(Job job, String subject, Patience.Action step)
            throws IOException, InterruptedException {
        try {
            step.run();
            return true;
        } catch (LastingException refused) {
            job.problem(subject + " is not restored: " + refused.getMessage());
            return false;
        }
    }

    /**
     * Adds a topic that the cluster lacks. Returns the ways in which the topic will depart from its saved settings.
     *
     * @throws LastingException if the cluster would refuse the topic
     */
    public List<Adjustment> plan(SourceTopic topic) throws IOException, InterruptedException {
        return job.ask(() -> {
            Optional<TopicCreation> creation = TopicCreation.plan(writer, topic);
            if (creation.isEmpty()) {
                resume(TopicCreation.existing(topic));
                return List.of();
            }
            creations.add(creation.get());
            return creation.get().plan().adjustments();
        });
    }

    /** Adds a topic that an earlier attempt has created. */
    public void resume(Target begun) {
        targets.add(begun);
    }

    /**
     * Tells the user all gaps, and returns them.
     *
     * @param accepted the gaps that do not stop the restore
     * @throws LastingException if another gap stops it
     */
    public List<Gap> check(Set<String> accepted) throws IOException, InterruptedException {
        TargetStock inventory = source.takeInventory(List.copyOf(targets));
        inventory.settle(accepted, job::say);
        leftGroups = inventory.leftGroups();
        return inventory.gaps();
    }

    /** Returns the topics that have their records and are open now, each in the state that it had before {@link Source#open}. */
    public List<Target> run(OnRefusal onRefusal, Listener listener) throws IOException, InterruptedException {
        for (TopicCreation creation : creations) {
            switch (onRefusal) {
                case STOP -> create(creation, listener);
                case SKIP_TOPIC -> attempt(job, "the topic " + creation.name(), () -> create(creation, listener));
            }
        }
        List<Target> filled = source.fill(List.copyOf(targets));
        List<Source.Group> groups = source.groups(filled).stream()
                .filter(group -> !leftGroups.contains(group.id()))
                .toList();
        Set<String> withoutOffsets = new GroupRestore(brokers, job, listener, filled).run(groups);
        // Once a topic is open, a repetition would keep the offsets to which its consumers have jumped.
        List<Target> ready = filled.stream()
                .filter(topic -> topic.isOpen() || !withoutOffsets.contains(topic.name()))
                .toList();
        source.open(ready.stream().filter(topic -> !topic.isOpen()).toList());
        return ready;
    }

    private void create(TopicCreation creation, Listener listener) throws IOException, InterruptedException {
        targets.add(job.ask(() -> creation.create(writer)));
        listener.topicCreated(creation.plan().topic());
    }
}
