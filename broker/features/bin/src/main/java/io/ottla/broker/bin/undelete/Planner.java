package io.ottla.broker.bin.undelete;

import io.ottla.broker.bin.field.BinField;
import io.ottla.broker.bin.field.Inspection;
import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.bin.field.TopicFacts;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Words;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicKeyTable;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.remote.Era;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out what an undelete would bring back, and what it cannot. Changes nothing. */
record Planner(Bins bins, Wish wish) {
    private static final String ENDING = "-restored";
    private static final int PARTITIONS_NAMED_MAX = 10;

    Plan plan() throws IOException {
        List<MetadataResponse.MetadataResponseTopic> related = Topics.all(bins.brokers()).topics().stream()
                .filter(topic -> wish.newName()
                        .map(topic.name()::equals)
                        .orElse(topic.name().startsWith(wish.topic())))
                .toList();
        Set<String> taken = related.stream()
                .map(MetadataResponse.MetadataResponseTopic::name)
                .collect(Collectors.toCollection(TreeSet::new));
        Optional<Plan> begun = begunAmong(taken);
        if (begun.isPresent()) {
            return begun.get();
        }
        Entry entry = entry();
        SortedMap<Integer, Inspection> inspections = new TreeMap<>();
        for (BinField field : bins.fields()) {
            inspections.put(field.brokerId(), field.inspect(entry.origin()));
        }
        TopicFacts topic = inspections.values().stream()
                .flatMap(inspection -> inspection.topic().stream())
                .findFirst()
                .orElseThrow(() -> new LastingException(
                        "the bin no longer has " + entry.origin().subject()));
        List<Integer> running = Stream.concat(bins.contents().keySet().stream(), bins.without().stream())
                .sorted()
                .toList();
        List<Choice> choices = Choice.allOf(entry.origin().kind(), topic, inspections, running, bins.unreached());
        int lastEpoch = inspections.values().stream()
                .flatMap(inspection -> inspection.copies().stream())
                .mapToInt(copy -> Math.max(copy.lastEpoch(), copy.partition().leaderEpoch()))
                .reduce(0, Math::max);
        String name = nameAmong(taken);
        return new Plan(
                name,
                entry.origin().asSource(Era.startAfter(lastEpoch), entry.deletedMs()),
                settingsOf(entry.origin().kind(), topic),
                choices,
                new GroupReturn(bins).find(entry.origin()),
                new Plan.Remarks(lossesOf(topic, choices), notesOf(entry.origin(), name)));
    }

    /** The brokers have taken the logs from their bins by now, so only the topic's keys tell of the undelete. */
    private Optional<Plan> begunAmong(Set<String> names) throws IOException {
        List<ConfigResource> resources =
                names.stream().map(ConfigResource::topic).toList();
        List<String> keys = List.of(OttlaConfigKeys.MIRROR_SOURCE, OttlaConfigKeys.MIRROR_STATE);
        for (Reply<Configs.Described> reply : Configs.describe(bins.brokers(), resources, keys)) {
            Optional<TopicMirror.Source> source = TopicMirror.of(reply.value().values())
                    .filter(TopicMirror::isUnfinishedRestore)
                    .map(TopicMirror::source);
            Optional<Origin> origin = source.flatMap(Origin::of)
                    .filter(found -> found.topic().equals(wish.topic()))
                    .filter(found -> wish.topicId().map(found.topicId()::equals).orElse(true));
            if (origin.isPresent()) {
                String name = reply.value().resource().name();
                var remarks = new Plan.Remarks(
                        List.of(),
                        List.of("an earlier undelete has created the topic " + name + ", and this one finishes it"));
                return Optional.of(new Plan(
                        name, source.get(), Map.of(), List.of(), new GroupReturn(bins).find(origin.get()), remarks));
            }
        }
        return Optional.empty();
    }

    /** Clients often create a deleted topic again, and the user deletes that one too. So an empty entry is the last choice. */
    private Entry entry() throws LastingException {
        List<Entry> named = bins.named(wish.topic(), wish.topicId());
        List<Entry> filled = named.stream().filter(entry -> entry.records() > 0).toList();
        if (named.isEmpty()) {
            throw new LastingException(String.join(
                    "; ",
                    Stream.concat(
                                    Stream.of("the bin has nothing of a topic " + wish.topic()
                                            + wish.topicId()
                                                    .map(id -> " with the id " + id)
                                                    .orElse("") + " that you may read; see 'ottla bin list'"),
                                    bins.gaps().stream())
                            .toList()));
        }
        if (filled.size() > 1) {
            throw new LastingException("the bin has records of " + filled.size() + " topics with the name "
                    + wish.topic() + ". Choose one by --id, as 'ottla bin list' shows them");
        }
        return filled.isEmpty() ? named.getFirst() : filled.getFirst();
    }

    private String nameAmong(Set<String> taken) throws LastingException {
        if (wish.newName().filter(taken::contains).isPresent()) {
            throw new LastingException(
                    "the topic " + wish.newName().get() + " exists, and an undelete overwrites nothing");
        }
        String name = wish.newName().orElse(wish.topic());
        for (int attempt = 1; taken.contains(name); attempt++) {
            name = wish.topic() + ENDING + (attempt == 1 ? "" : "-" + attempt);
        }
        return name;
    }

    private Map<String, String> settingsOf(Kind kind, TopicFacts topic) {
        Map<String, String> settings = new TreeMap<>(topic.settings());
        settings.keySet().removeIf(key -> TopicKeyTable.TIERING.has(key) || TopicKeyTable.LOCAL_RETENTION.has(key));
        if (kind == Kind.OLD_RECORDS) {
            settings.put("retention.ms", "-1");
            settings.put("retention.bytes", "-1");
        }
        settings.putAll(wish.settings());
        return settings;
    }

    private List<String> lossesOf(TopicFacts topic, List<Choice> choices) {
        List<String> losses = new ArrayList<>();
        if (topic.isTiered()) {
            losses.add(
                    "the records that were only in tiered storage do not come back, and the topic is no longer tiered");
        }
        Map<Choice.Flaw, List<Integer>> flawed = new EnumMap<>(Choice.Flaw.class);
        choices.forEach(choice ->
                flawed.computeIfAbsent(choice.flaw(), _ -> new ArrayList<>()).add(choice.partition()));
        String advice = bins.unreached().isEmpty()
                ? ""
                : " (start " + Words.numbered("broker", bins.unreached()) + " first, which may have them)";
        flawed.forEach((flaw, all) -> {
            String partitions = all.size() > PARTITIONS_NAMED_MAX
                    ? Words.some(all.size(), "partition")
                    : Words.numbered("partition", all);
            switch (flaw) {
                case NONE -> {}
                case NO_COPY ->
                    losses.add("no running broker has the records of " + partitions + ", so they do not come back"
                            + advice);
                case BEHIND ->
                    losses.add("the best copy of " + partitions + " was not in sync, and may lack the newest records"
                            + advice);
                case DAMAGED ->
                    losses.add("the best copy of " + partitions + " is damaged, and lacks some records" + advice);
            }
        });
        return losses;
    }

    private List<String> notesOf(Origin origin, String name) throws IOException {
        List<String> notes = new ArrayList<>(bins.gaps());
        if (origin.kind() == Kind.OLD_RECORDS) {
            notes.add(
                    "the topic " + origin.topic()
                            + " stays as it is. If its retention was the mistake, correct that now, since it still deletes new records");
            if (!wish.settings().containsKey("retention.ms") && !wish.settings().containsKey("retention.bytes")) {
                notes.add(name + " keeps its records until you delete it, or give it a retention");
            }
        } else if (!name.equals(origin.topic()) && wish.newName().isEmpty()) {
            notes.add("another topic has the name " + origin.topic()
                    + ". A client may have created it by using it. For that name, first stop the clients and delete the new topic, and then undelete with the id "
                    + origin.topicId());
        }
        if (!bins.without().isEmpty()) {
            notes.add("the groups whose coordinator is on a broker without a bin get no offsets back");
        }
        if (!Topics.named(bins.brokers(), List.of(ShareStates.TOPIC)).topics().stream()
                .allMatch(found -> found.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code())) {
            notes.add("share groups do not get their progress back, and start anew");
        }
        return notes;
    }
}
