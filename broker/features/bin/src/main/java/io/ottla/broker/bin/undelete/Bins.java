package io.ottla.broker.bin.undelete;

import io.ottla.broker.bin.field.BinField;
import io.ottla.broker.bin.field.Contents;
import io.ottla.broker.bin.field.Coordination;
import io.ottla.broker.bin.field.Holding;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Words;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.storage.Moment;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The bins of a cluster at one moment, as far as the user may see them.
 *
 * @param contents of each running broker that has a bin
 * @param without the running brokers that have none
 * @param unreached the brokers that are down, or do not answer
 */
public record Bins(
        BrokerCalls brokers,
        SortedMap<Integer, Contents> contents,
        SortedSet<Integer> without,
        SortedSet<Integer> unreached) {

    public static Bins of(BrokerCalls brokers) throws IOException {
        return of(brokers, id -> new BinField(brokers, id).list());
    }

    /** Tells only which brokers have a bin, and for how long it keeps records. It has no entries. */
    static Bins outline(BrokerCalls brokers) throws IOException {
        return of(brokers, id -> new BinField(brokers, id).outline());
    }

    private static Bins of(BrokerCalls brokers, BrokerCalls.Visit<Optional<Contents>> question) throws IOException {
        SortedSet<Integer> running = new TreeSet<>();
        Topics.none(brokers).brokers().forEach(broker -> running.add(broker.nodeId()));
        SortedSet<Integer> unreached = new TreeSet<>();
        LastingException.check("list the brokers", Nodes.registered(brokers, false))
                .brokers()
                .forEach(broker -> unreached.add(broker.brokerId()));
        var round = brokers.visitEach(running, question);
        unreached.addAll(running);
        unreached.removeAll(round.answers().keySet());
        SortedMap<Integer, Contents> contents = new TreeMap<>();
        SortedSet<Integer> without = new TreeSet<>();
        round.answers()
                .forEach((id, answer) ->
                        answer.ifPresentOrElse(found -> contents.put(id, found), () -> without.add(id)));
        return new Bins(brokers, contents, without, unreached);
    }

    /** @throws LastingException when no running broker has a bin */
    public Bins required() throws IOException {
        if (contents.isEmpty() && without.isEmpty()) {
            throw new IOException("no broker answers");
        }
        if (contents.isEmpty()) {
            throw new LastingException("this cluster has no bin. Ottla's brokers have one unless "
                    + OttlaConfigKeys.BIN_RETENTION_MS + " is 0, or ottla.defaults is kafka");
        }
        return this;
    }

    /** True if all brokers have answered, and none has a bin. */
    public boolean isAbsent() {
        return contents.isEmpty() && unreached.isEmpty();
    }

    List<BinField> fields() {
        return contents.keySet().stream().map(id -> new BinField(brokers, id)).toList();
    }

    /** The shortest time for which a bin keeps records. */
    long retentionMs() {
        return contents.values().stream().mapToLong(Contents::retentionMs).min().orElse(0);
    }

    /** The newest comes first. */
    public List<Entry> entries() {
        long retentionMs = retentionMs();
        return contents.values().stream()
                .flatMap(bin -> bin.holdings().stream())
                .collect(Collectors.groupingBy(Holding::origin))
                .values()
                .stream()
                .map(holdings -> entryOf(holdings, retentionMs))
                .sorted(Comparator.comparingLong(Entry::deletedMs)
                        .reversed()
                        .thenComparing(entry -> entry.origin().toString()))
                .toList();
    }

    private static Entry entryOf(List<Holding> holdings, long retentionMs) {
        Map<Integer, Long> records = new HashMap<>();
        holdings.forEach(
                holding -> records.merge(holding.partition(), holding.offsets().count(), Math::max));
        long deletedMs = holdings.stream().mapToLong(Holding::deletedMs).min().orElseThrow();
        return new Entry(
                holdings.getFirst().origin(),
                records.values().stream().mapToLong(Long::longValue).sum(),
                holdings.stream().mapToLong(Holding::bytes).sum(),
                deletedMs,
                Moment.later(deletedMs, retentionMs));
    }

    /** The entries with this name, and with this id if one is given. */
    public List<Entry> named(String topic, Optional<Uuid> topicId) {
        return entries().stream()
                .filter(entry -> entry.origin().topic().equals(topic))
                .filter(entry -> topicId.map(entry.origin().topicId()::equals).orElse(true))
                .toList();
    }

    /** Says which bins the user does not see. */
    public List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        if (!unreached.isEmpty()) {
            gaps.add("no answer came from " + Words.numbered("broker", unreached) + ", whose bin may have more");
        }
        if (!without.isEmpty()) {
            gaps.add("there is no bin on " + Words.numbered("broker", without));
        }
        return gaps;
    }

    /** Deletes entries for good on all brokers that have answered. */
    public void purge(List<Origin> origins) throws IOException {
        for (Origin origin : origins) {
            for (BinField field : fields()) {
                field.purge(origin);
            }
        }
        if (!origins.isEmpty()) {
            erase(origins.stream().map(Origin::topic).distinct().toList(), List.of());
        }
    }

    /** Does {@link BinField#erase} on all brokers that have answered. */
    void erase(Collection<String> topics, Collection<Uuid> deleted) throws IOException {
        for (BinField field : fields()) {
            field.erase(topics, deleted);
        }
    }

    /**
     * Checks that answers have come from all coordinators that can give one. A broker without a bin cannot.
     *
     * @param kind "group" or "transaction"
     * @throws IOException when a coordinator is missing, as during an election
     */
    void requireAll(Collection<Coordination> answers, String kind) throws IOException {
        int total = answers.stream().mapToInt(Coordination::total).max().orElse(0);
        long found = answers.stream()
                .flatMap(answer -> answer.partitions().stream())
                .distinct()
                .count();
        if (found < total && without.isEmpty()) {
            throw new IOException(
                    "only " + found + " of " + total + " " + kind + " coordinators answer; see 'ottla status'");
        }
    }
}
