package io.ottla.broker.cli.manage;

import io.ottla.broker.bin.undelete.Bypass;
import io.ottla.broker.bin.undelete.Fate;
import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.listing.TopicListing;
import io.ottla.broker.cli.listing.TopicOffsets;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.peer.client.Topics.NewTopic;
import io.ottla.broker.provision.RetentionPreview;
import io.ottla.broker.provision.SettingSurvey;
import io.ottla.broker.provision.Steps;
import io.ottla.broker.provision.Survey;
import io.ottla.broker.provision.plan.Alteration;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.ClusterTopics;
import io.ottla.broker.provision.plan.Plan;
import io.ottla.broker.text.Words;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Creates, alters and deletes topics. All topics of a command are checked before the first is changed. */
public record TopicChanges(CommandClient client, ClientClock clock, Outcome outcome) {
    private static final int CONTROLLER_TIMEOUT_MS = 20_000;
    private static final int DELETIONS_OF_REQUEST_MAX = 1_000;
    private static final long LEADERS_TIMEOUT_MS = 20_000;

    /** @param skipsExisting true if a topic that exists is no problem */
    public void create(List<NewTopic> topics, boolean skipsExisting) throws IOException, InterruptedException {
        Set<String> existing = skipsExisting ? checkExisting(topics) : Set.of();
        existing.forEach(name -> outcome.note("the topic " + name + " exists, and keeps its partitions and settings"));
        List<Change> changes = topics.stream()
                .filter(topic -> !existing.contains(topic.name()))
                .<Change>map(topic -> new Change.CreateTopic(Outcome.PLACE, topic))
                .toList();
        Confirmation confirmation = new Confirmation(client, clock, outcome);
        Steps.check(client, changes).values().forEach(refusal -> outcome.problem(refusal.text()));
        List<String> created = outcome.make(client, changes, change -> "Created the topic " + change.name()).stream()
                .map(Change::name)
                .toList();
        if (!created.isEmpty()) {
            confirmation.await(
                    "the new topics with their leaders",
                    (broker, address) -> visible(broker, created).stream().allMatch(TopicChanges::hasLeaders));
            outcome.addDetails(awaitLeaders(created, "topics").stream()
                    .collect(Collectors.toMap(MetadataResponseTopic::name, topic -> " with " + shapeOf(topic))));
        }
    }

    /** Returns the names of the topics that exist. Each that is not as wanted is a problem. */
    public Set<String> checkExisting(List<NewTopic> topics) throws IOException {
        Map<String, NewTopic> wanted = topics.stream().collect(Collectors.toMap(NewTopic::name, topic -> topic));
        Set<String> existing = new TreeSet<>();
        for (MetadataResponseTopic topic :
                visible(client, topics.stream().map(NewTopic::name).toList())) {
            if (topic.errorCode() == ErrorCode.NONE.code()) {
                existing.add(topic.name());
                List<String> differences = new SettingSurvey(client).differences(topic, wanted.get(topic.name()));
                if (!differences.isEmpty()) {
                    outcome.problem("the topic " + topic.name() + " exists with " + String.join("; ", differences)
                            + ". Change it by 'ottla topics alter', or its replicas by 'ottla balance --replicas'");
                }
            }
        }
        return existing;
    }

    /** Leaves out the topics that the user may not describe. The right to create a topic does not include that. */
    private static List<MetadataResponseTopic> visible(BrokerCalls brokers, List<String> names) throws IOException {
        return Topics.named(brokers, names).topics().stream()
                .filter(topic -> topic.errorCode() != ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                .toList();
    }

    private static boolean hasLeaders(MetadataResponseTopic topic) {
        return topic.errorCode() == ErrorCode.NONE.code()
                && topic.partitions().stream().allMatch(partition -> partition.leaderId() >= 0);
    }

    /** A leader is in the metadata before it has opened its log. It tells an offset only when it serves clients. */
    private List<MetadataResponseTopic> awaitLeaders(List<String> names, String added) throws InterruptedException {
        try {
            List<MetadataResponseTopic> served = new Patience(clock, LEADERS_TIMEOUT_MS).ask(() -> served(names));
            if (served.size() < names.size()) {
                outcome.note("did not check the leaders of the topics that you may not describe");
            }
            return served;
        } catch (IOException e) {
            outcome.problem("clients cannot use the new " + added + " yet: " + e.getMessage() + "; see 'ottla status'");
            return List.of();
        }
    }

    private List<MetadataResponseTopic> served(List<String> names) throws IOException {
        List<MetadataResponseTopic> topics = visible(client, names);
        TopicOffsets offsets = TopicOffsets.read(client.impatient(), topics);
        for (MetadataResponseTopic topic : topics) {
            if (!hasLeaders(topic) || offsets.span(topic).isEmpty()) {
                throw new IOException(offsets.failure().orElse("a partition of " + topic.name() + " has no leader"));
            }
        }
        return topics;
    }

    private static String shapeOf(MetadataResponseTopic topic) {
        return Words.some(topic.partitions().size(), "partition") + " of "
                + Words.some(topic.partitions().getFirst().replicaNodes().size(), "replica");
    }

    /** @param settings the keys to set */
    public void alter(List<String> names, OptionalInt partitions, Map<String, String> settings, Set<String> unset)
            throws IOException, InterruptedException {
        checkGrowth(TopicListing.named(client, names), partitions);
        var alteration = new Alteration(Outcome.PLACE, names, partitions, settings, unset);
        Confirmation confirmation = new Confirmation(client, clock, outcome);
        Plan plan = new Survey(client).planToAlter(alteration);
        plan.errors().forEach(error -> outcome.problem(error.text()));
        Steps.check(client, plan.changes()).values().forEach(refusal -> outcome.problem(refusal.text()));
        if (!outcome.isSuccess()) {
            return;
        }
        plan.notes().forEach(outcome::note);
        new RetentionPreview(client, clock.nowMs()).notesOn(plan.changes()).forEach(outcome::note);
        plan.harms().forEach(harm -> outcome.harm(harm.text()));
        if (plan.changes().isEmpty()) {
            outcome.note("nothing to change");
        }
        if (outcome.make(client, plan.changes(), TopicChanges::inPastTense).isEmpty() || !outcome.isSuccess()) {
            return;
        }
        confirmation.await(
                "the change",
                (broker, address) ->
                        new Survey(broker).planToAlter(alteration).changes().isEmpty());
        if (plan.changes().stream().anyMatch(Change.AddPartitions.class::isInstance)) {
            awaitLeaders(names, "partitions");
        }
    }

    /** Checks an alteration that Kafka's tool makes, and so leaves its errors to the tool. */
    public void checkHarms(List<MetadataResponseTopic> topics, OptionalInt partitions) throws IOException {
        checkGrowth(topics, partitions);
        List<String> names = topics.stream().map(MetadataResponseTopic::name).toList();
        new Survey(client)
                .planToAlter(new Alteration(Outcome.PLACE, names, partitions, Map.of(), Set.of()))
                .harms()
                .forEach(harm -> outcome.harm(harm.text()));
    }

    private void checkGrowth(List<MetadataResponseTopic> topics, OptionalInt partitions) {
        for (MetadataResponseTopic topic : topics) {
            if (partitions.isPresent() && isOfCluster(topic)) {
                outcome.problem("the topic " + topic.name()
                        + " holds state of the cluster itself, which more partitions would lose");
            }
        }
    }

    private static String inPastTense(Change change) {
        return change.text().replaceFirst("^change", "Changed").replaceFirst("^grow", "Grew");
    }

    /** Deletes each topic by its id, so that a later topic of the same name stays. */
    public void delete(List<String> names, boolean skipsBin) throws IOException, InterruptedException {
        List<MetadataResponseTopic> topics = TopicListing.named(client, names);
        Confirmation confirmation = new Confirmation(client, clock, outcome);
        checkDeletion(topics);
        if (!outcome.isSuccess()) {
            return;
        }
        List<String> turnedOff = skipsBin ? new BinChanges(client, clock, outcome).turnOffFor(names) : List.of();
        UndeleteHint hint = skipsBin ? UndeleteHint.NONE : UndeleteHint.of(client, Fate.Cause.DELETION, names);
        Set<Uuid> deleted = new HashSet<>();
        for (List<MetadataResponseTopic> some : Parts.ofAtMost(DELETIONS_OF_REQUEST_MAX, topics)) {
            if (outcome.isSuccess()) {
                deleted.addAll(deleteAtOnce(some));
            }
        }
        new Bypass(client)
                .turnOnFor(topics.stream()
                        .filter(topic -> !deleted.contains(topic.topicId()))
                        .map(MetadataResponseTopic::name)
                        .filter(turnedOff::contains)
                        .toList());
        confirmation.await(
                "the deletion",
                (broker, address) ->
                        visible(broker, names).stream().noneMatch(topic -> deleted.contains(topic.topicId())));
        if (skipsBin && !deleted.isEmpty() && !outcome.isDryRun()) {
            new BinChanges(client, clock, outcome).erase(names, deleted);
        }
        hint.addTo(outcome);
    }

    /** Returns the ids of the deleted topics. */
    private Set<Uuid> deleteAtOnce(List<MetadataResponseTopic> topics) throws IOException {
        var replies = Topics.deleteAll(
                client, topics.stream().map(MetadataResponseTopic::topicId).toList(), CONTROLLER_TIMEOUT_MS);
        Reply<Void> missing = Reply.of(ErrorCode.UNKNOWN_SERVER_ERROR.code(), "the broker's response leaves it out");
        Set<Uuid> deleted = new HashSet<>();
        for (MetadataResponseTopic topic : topics) {
            Reply<Void> reply = replies.getOrDefault(topic.topicId(), missing);
            if (reply.isOk()) {
                deleted.add(topic.topicId());
                outcome.done("delete-topic", topic.name(), "Deleted the topic " + topic.name());
            } else {
                outcome.problem("cannot delete the topic " + topic.name() + ": " + reply.reason());
            }
        }
        return deleted;
    }

    public void checkDeletion(List<MetadataResponseTopic> topics) throws IOException {
        TopicOffsets offsets = TopicOffsets.read(client.impatient(), topics);
        Set<String> delayed = delayedAmong(topics);
        topics.forEach(topic -> checkDeletion(topic, offsets.span(topic), delayed.contains(topic.name())));
    }

    /** Leaves out the topics whose settings the user may not see. */
    private Set<String> delayedAmong(List<MetadataResponseTopic> topics) throws IOException {
        var resources = topics.stream().map(topic -> ConfigResource.topic(topic.name()));
        return Configs.describe(client, resources.toList(), List.of(OttlaConfigKeys.DELIVERY_DELAY_MS)).stream()
                .map(Reply::value)
                .filter(found -> !found.values()
                        .getOrDefault(OttlaConfigKeys.DELIVERY_DELAY_MS, "0")
                        .equals("0"))
                .map(found -> found.resource().name())
                .collect(Collectors.toSet());
    }

    /** @param isDelayed true if the offsets leave out the records that are not yet due */
    private void checkDeletion(MetadataResponseTopic topic, OptionalLong records, boolean isDelayed) {
        String subject = "the topic " + topic.name();
        if (isOfCluster(topic)) {
            outcome.problem(subject + " holds state of the cluster itself, so this command does not delete it");
        } else if (records.isEmpty()) {
            outcome.harm(subject + " may lose records, but not all its leaders tell how many");
        } else if (isDelayed) {
            outcome.harm(subject + " loses up to " + Words.some(records.getAsLong(), "due record")
                    + ", and all records that are not yet due");
        } else if (records.getAsLong() > 0) {
            outcome.harm(subject + " loses up to " + Words.some(records.getAsLong(), "record"));
        }
    }

    private static boolean isOfCluster(MetadataResponseTopic topic) {
        return topic.isInternal() || ClusterTopics.holdsState(topic.name());
    }
}
