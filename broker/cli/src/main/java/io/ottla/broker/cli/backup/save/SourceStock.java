package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.Index;
import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.SavedAccess;
import io.ottla.broker.cli.backup.format.SavedGroup;
import io.ottla.broker.cli.backup.format.SavedStock;
import io.ottla.broker.cli.backup.format.TopicFacts;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.SchemaSample;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.GapLines;
import io.ottla.broker.mirror.transfer.stock.HiddenNames;
import io.ottla.broker.mirror.transfer.stock.NeededTopics;
import io.ottla.broker.mirror.transfer.stock.PatternParts;
import io.ottla.broker.mirror.transfer.stock.ReadingGroup;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.peer.client.WaitingRecords;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.ShellWord;
import io.ottla.broker.text.Words;
import io.ottla.controller.access.Acl;
import io.ottla.controller.image.LetterTopics;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the gaps of the point that a run is about to make. No failure here keeps the run from it. For one use. */
final class SourceStock {
    /** The id of a replica by which tools ask for the end of a log. */
    private static final int DEBUGGING_REPLICA = -2;

    private static final String ADVICE_ON_CONFIGS = "Give the user DescribeConfigs on the cluster.";

    private static final String ADVICE_ON_MISSING_API = "The cluster has no request that tells them.";

    private final Offers offers;
    private final BrokerCalls brokers;
    private final BackupStore store;
    private final Selection selection;
    private final List<TopicFacts> saved;
    private final Set<String> savedNames = new TreeSet<>();

    /** All topics that the user sees, except for the brokers' own. */
    private final Map<String, Uuid> shown = new TreeMap<>();

    private final Set<Gap> gaps = new LinkedHashSet<>();
    /** The gaps that count only if a saved topic shows a sign of schemas. */
    private final Set<Gap> schemaGaps = new LinkedHashSet<>();

    private final Map<String, Uuid> neededIds = new TreeMap<>();
    private final Map<String, String> deadLetterTopics = new TreeMap<>();
    private List<ReadingGroup> groups = List.of();
    private List<String> users = List.of();

    SourceStock(Offers offers, BackupStore store, Selection selection, List<TopicFacts> saved) {
        this.offers = offers;
        this.brokers = offers.brokers();
        this.store = store;
        this.selection = selection;
        this.saved = saved;
        saved.forEach(topic -> savedNames.add(topic.name()));
    }

    /** True for a gap of which the cluster warns. A topic without state or dead letters may well be left out on purpose. */
    static boolean needsWarning(Gap gap) {
        return gap.is(Gap.Kind.TOPIC)
                ? NeededTopics.holdsState(gap.subject()) || LetterTopics.includes(gap.subject())
                : !isUnavoidable(gap);
    }

    /** True if the point lacks something that a run could have saved. A name that matches nothing may be meant for later. */
    static boolean failsRun(Gap gap) {
        return needsWarning(gap)
                && !gap.advice().equals(ADVICE_ON_MISSING_API)
                && !gap.is(Gap.Kind.UNMATCHED_TOPICS)
                && !gap.is(Gap.Kind.UNMATCHED_GROUPS)
                && !gap.is(Gap.Kind.FORMER_TOPICS);
    }

    /** True for a gap that no option and no right can close. */
    private static boolean isUnavoidable(Gap gap) {
        return gap.is(Gap.Kind.PASSWORDS);
    }

    /** @param base the state from which the run goes on */
    SavedStock take(Outline base, SavedAccess access) throws IOException, InterruptedException {
        store.job().ask(() -> Topics.all(brokers)).topics().stream()
                .filter(topic -> !topic.isInternal() && !topic.name().startsWith("__"))
                .forEach(topic -> shown.put(topic.name(), topic.topicId()));
        gaps.addAll(new FormerTopics(brokers, store, shown).find(base, selection.accepted()));
        List<String> left = shown.keySet().stream()
                .filter(name -> !savedNames.contains(name))
                .toList();
        Reply<List<Acl>> acls = HiddenNames.aclsOf(brokers);
        if (!left.isEmpty() || acls.error() != ErrorCode.SECURITY_DISABLED) {
            attempt("the topics of groups", () -> readGroups(left));
            attempt("hidden names", () -> findHidden(acls));
            findLeft(left);
        }
        attempt("users and rights", () -> findAccess(access));
        attempt("delayed records", this::findDelayed);
        tell(gaps);
        return new SavedStock(true, List.copyOf(gaps), neededIds, users, Optional.empty());
    }

    /** Adds the gaps that depend on the copied records, and tells all gaps that were found during the copying. */
    void finish(Outline base, Draft draft) throws IOException, InterruptedException {
        if (!schemaGaps.isEmpty()) {
            List<String> topics = topicsWithSchemas(base, draft);
            draft.setStock(draft.stock().withSchemaTopics(topics));
            if (!topics.isEmpty()) {
                draft.addGaps(schemaGaps);
            }
        }
        List<Gap> late =
                draft.stock().gaps().stream().filter(gap -> !gaps.contains(gap)).toList();
        gaps.addAll(late);
        tell(late);
    }

    /** If the run of the base has looked for schemas, only the newer records are read. */
    private List<String> topicsWithSchemas(Outline base, Draft draft) throws IOException, InterruptedException {
        Set<String> found = new TreeSet<>();
        List<Index> indexes = new ArrayList<>(draft.flushedIndexes());
        base.stock().schemaTopics().map(Set::copyOf).ifPresent(known -> {
            indexes.removeAll(Set.copyOf(base.indexes()));
            saved.stream()
                    .filter(topic -> known.contains(topic.name())
                            && topic.id().equals(base.topicIds().get(topic.name())))
                    .forEach(topic -> found.add(topic.name()));
        });
        found.addAll(SchemaSample.topicsWithSigns(
                store,
                indexes,
                draft.savedTopics().stream()
                        .filter(topic -> !found.contains(topic.name()))
                        .toList()));
        return List.copyOf(found);
    }

    private void attempt(String subject, Patience.Action check) throws InterruptedException {
        try {
            new Patience(store.job().clock(), store.job().limits().patienceMs() / 10).insist(check);
        } catch (IOException failure) {
            gaps.add(Gap.Kind.UNCHECKED.gap(
                    "",
                    savedNames,
                    "the check of " + subject + " has failed: " + failure.getMessage(),
                    "The next run tries again."));
        }
    }

    private void readGroups(List<String> left) throws IOException {
        List<TopicFacts> all = new ArrayList<>(saved);
        left.forEach(name -> all.add(new TopicFacts(name, shown.get(name), 0, 0, Map.of(), Map.of())));
        List<SavedGroup> read = new GroupSurvey(brokers, all, selection, List.of()).read();
        groups = read.stream()
                .map(group -> ReadingGroup.of(group.id(), group.offsets(), savedNames))
                .toList();
        deadLetterTopics.putAll(SavedGroup.deadLetterTopicsOf(read));
    }

    private void findHidden(Reply<List<Acl>> acls) throws IOException {
        var hidden = new HiddenNames(brokers, shown::containsKey, acls, HiddenNames.Wording.OF_BACKUP);
        hidden.groups(selection.groups().text(), savedNames).ifPresent(gaps::add);
        hidden.topics(selection.topics().text(), selection::excludes).ifPresent(gaps::add);
        hidden.schemas(savedNames).ifPresent(schemaGaps::add);
        gaps.addAll(hidden.changelogs(groups));
    }

    private void findLeft(List<String> left) {
        Map<String, NeededTopics.Need> needs = NeededTopics.among(left, savedNames, groups, deadLetterTopics);
        String widening = selection.adviceToAdd(needs.keySet());
        needs.forEach((name, need) -> {
            // The run tells why it leaves out a chosen topic.
            (name.equals(SchemaTopic.NAME) ? schemaGaps : gaps)
                    .add(need.gap("is not saved", selection.has(name) ? "" : widening));
            neededIds.put(name, shown.get(name));
        });
        // If nothing stays behind, such a part is meant for later topics.
        if (!left.isEmpty()) {
            PatternParts.unmatchedTopics(selection.topics().text(), shown.keySet())
                    .ifPresent(gaps::add);
        }
    }

    private void findAccess(SavedAccess access) throws IOException {
        if (!saved.isEmpty() && !offers.has(ApiKey.DESCRIBE_CONFIGS, 0)) {
            gaps.add(Gap.Kind.TOPIC_SETTINGS.gap(
                    "",
                    savedNames,
                    "the settings of topics are not saved, so restored topics have no retention and no compaction",
                    ADVICE_ON_MISSING_API));
        }
        if (access.acls().isEmpty()) {
            gaps.add(Gap.Kind.ACLS.gap(
                    "",
                    savedNames,
                    "the ACLs are not saved",
                    offers.has(ApiKey.DESCRIBE_ACLS, 1)
                            ? "Give the user Describe on the cluster."
                            : ADVICE_ON_MISSING_API));
        }
        if (access.quotas().isEmpty()) {
            gaps.add(Gap.Kind.QUOTAS.gap(
                    "",
                    List.of(),
                    "the quotas are not saved",
                    offers.has(ApiKey.DESCRIBE_CLIENT_QUOTAS, 0) ? ADVICE_ON_CONFIGS : ADVICE_ON_MISSING_API));
        }
        if (offers.has(ApiKey.LIST_CONFIG_RESOURCES, 1)
                && Configs.configuredGroups(brokers).isForbidden()) {
            gaps.add(Gap.Kind.GROUP_SETTINGS.gap(
                    "", savedNames, "the settings of groups are saved only for share groups", ADVICE_ON_CONFIGS));
        }
        users = offers.ask(ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, 0, ScramCredentials::all)
                .map(all -> List.copyOf(all.keySet()))
                .orElse(List.of());
        if (!users.isEmpty()) {
            gaps.add(Gap.Kind.PASSWORDS.gap(
                    "", List.of(), "the passwords of these users cannot be saved: " + Names.shown(users), ""));
        }
    }

    /** Finds the waiting records that a leader hides, since the user lacks a right or the broker is too old. */
    private void findDelayed() throws IOException {
        gaps.removeIf(gap -> gap.is(Gap.Kind.DELAYED));
        for (TopicFacts topic : saved.stream().filter(TopicFacts::isDelayed).toList()) {
            long count = 0;
            String advice = "";
            for (var led : LedPartition.byLeader(
                            LedPartition.allOf(Topics.one(brokers, topic.name()).value()))
                    .entrySet()) {
                WaitingRecords.Grant grant = WaitingRecords.grantAt(brokers, led.getKey());
                if (grant != WaitingRecords.Grant.GIVEN) {
                    var request =
                            PartitionReads.request(led.getValue(), PartitionReads.ANY_EPOCH, PartitionReads.LATEST);
                    count -= sumOfOffsets(led.getKey(), request);
                    count += sumOfOffsets(led.getKey(), request.replicaId(DEBUGGING_REPLICA));
                    advice = grant.advice("the user");
                }
            }
            if (count > 0) {
                gaps.add(Gap.Kind.DELAYED.gap(
                        topic.name(),
                        List.of(topic.name()),
                        "the point lacks up to " + Words.some(count, "delayed record") + " of " + topic.name()
                                + ", not yet due at its time",
                        advice));
            }
        }
    }

    private long sumOfOffsets(int leader, ListOffsetsRequest request) throws IOException {
        long sum = 0;
        for (Reply<Long> end : PartitionReads.offsetsIn(brokers.ask(leader, request, ListOffsetsResponse.class))
                .values()) {
            sum += LastingException.check("find the end of a log", end);
        }
        return sum;
    }

    private void tell(Collection<Gap> found) {
        Map<Boolean, List<Gap>> parts = found.stream()
                .filter(gap -> !gap.isAmong(selection.accepted()))
                .collect(Collectors.partitioningBy(SourceStock::isUnavoidable));
        GapLines.OF_BACKUP.givenUp("Note", parts.get(true)).forEach(store.job()::say);
        List<Gap> open = parts.get(false);
        if (!open.isEmpty()) {
            GapLines.OF_BACKUP.missing("Missing", open).forEach(store.job()::say);
            List<Gap> allOpen = gaps.stream()
                    .filter(gap -> !gap.isAmong(selection.accepted()) && !isUnavoidable(gap))
                    .toList();
            store.job()
                    .say("The point is saved all the same. If these gaps are intended, add: --accept "
                            + ShellWord.of(GapLines.acceptance(allOpen)));
        }
    }
}
