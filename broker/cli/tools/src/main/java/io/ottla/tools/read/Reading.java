package io.ottla.tools.read;

import io.ottla.broker.text.option.Arguments;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.scan.Range;
import io.ottla.tools.scan.Scan;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** One run of {@code ottla read}: first the records up to the present ends, and then, on request, the new ones. */
final class Reading {
    private static final Duration LOOK_EVERY = Duration.ofSeconds(5);

    private final Selection selection;
    private final Filter filter;
    private final Layout layout;
    private final Printer printer;
    private final Decoder decoder;
    private final boolean follows;
    private final long countMax;
    private final boolean printsKeys;
    private final boolean takesLatest;
    private final boolean searchesAll;
    private final java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> lossCheck;
    private final Map<String, Integer> partitionCounts = new HashMap<>();

    /** Told after the records, which would otherwise push them off the screen. */
    private final List<String> caveats = new ArrayList<>();

    private Map<TopicPartition, Range> beyondEnds = Map.of();
    private Optional<Scan> sampler = Optional.empty();
    private Predicate<String> mayBeCompacted = _ -> true;
    private long printed;

    Reading(Arguments options, Selection selection, Decoder decoder, Screen screen, Printer printer) {
        this.selection = selection;
        this.printer = printer;
        this.decoder = decoder;
        this.follows = options.has(ReadOptions.FOLLOW);
        this.filter = new Filter(options, selection, decoder);
        this.countMax = options.count(ReadOptions.COUNT).orElse(Long.MAX_VALUE);
        options.refuseTogether(ReadOptions.JSON, ReadOptions.FORMAT, ReadOptions.KEYS);
        options.refuseTogether(ReadOptions.JSON, ReadOptions.NO_NEWLINE);
        options.refuseTogether(ReadOptions.CSV, ReadOptions.JSON, ReadOptions.FORMAT);
        options.refuseTogether(ReadOptions.CSV, ReadOptions.NO_NEWLINE);
        ReadOptions.OF_CSV.forEach(option -> options.require(
                !options.has(option) || options.has(ReadOptions.CSV), option + " goes only with --csv"));
        this.takesLatest = options.has(ReadOptions.LATEST);
        this.searchesAll = options.has(ReadOptions.ALL_PARTITIONS) || options.has(ReadOptions.PARTITION);
        boolean hasKeys = options.has(ReadOptions.KEYS) || takesLatest;
        String template = options.value(ReadOptions.FORMAT).orElse(hasKeys ? "{key}\t{value}" : "{value}");
        this.layout = layoutOf(options, template, screen);
        this.printsKeys = options.has(ReadOptions.JSON) || options.has(ReadOptions.CSV) || template.contains("{key");
        Losses losses = new Losses(decoder, printer);
        if (options.has(ReadOptions.JSON)) {
            lossCheck = losses::checkJson;
        } else if (screen.isPresent()
                || options.has(ReadOptions.CSV)
                || options.has(ReadOptions.FORMAT)
                || options.has(ReadOptions.NO_NEWLINE)) {
            lossCheck = record -> {};
        } else {
            lossCheck = hasKeys ? losses::checkKeyAndValue : losses::checkValue;
        }
    }

    private Layout layoutOf(Arguments options, String template, Screen screen) {
        if (options.has(ReadOptions.JSON)) {
            return Layout.json(decoder, partitionCounts, screen);
        }
        if (options.has(ReadOptions.CSV)) {
            return new CsvLayout(options, decoder, screen, printer);
        }
        if (takesLatest && screen.isPresent() && !options.has(ReadOptions.FORMAT) && !options.has(ReadOptions.KEYS)) {
            return new KeyTable(decoder, screen);
        }
        return new Template(template, !options.has(ReadOptions.NO_NEWLINE), decoder, screen, ZoneId.systemDefault());
    }

    /** @param consumer fetches little at a time, for the sample of a {@link KeyLookup} */
    void sampleBy(Consumer<byte[], byte[]> consumer) {
        sampler = Optional.of(new Scan(consumer, printer));
    }

    /** @param check takes a topic's name. It is asked only about a topic with gaps in its offsets */
    void tellCompactionBy(Predicate<String> check) {
        mayBeCompacted = check;
    }

    /**
     * Returns false if the count is reached.
     *
     * @param highWatermarks returns the ends of partitions with their open transactions
     * @throws FailedException after the last record, if the output is incomplete or may be wrong
     */
    boolean readToEnds(
            Consumer<byte[], byte[]> consumer,
            Function<List<TopicPartition>, Map<TopicPartition, Long>> highWatermarks) {
        Bounds bounds = new Bounds(consumer, selection, highWatermarks);
        boolean acceptsOpenEnd = follows || selection.stopsEarly();
        if (!acceptsOpenEnd) {
            bounds.awaitTransactions();
        }
        partitionCounts.putAll(bounds.partitionCounts());
        beyondEnds = bounds.beyondEnds();
        bounds.remarkOnDeleted()
                .ifPresentOrElse(
                        printer::warnOfFlaw, () -> bounds.remarkOnOffsets().ifPresent(printer::warn));
        if (countMax == 0) {
            return false;
        }
        Scan scan = new Scan(consumer, printer);
        try {
            boolean wantsMore = layout.survey(sourceOf(scan, bounds), countMax).read(this::print);
            printer.end(layout);
            if (wantsMore || selection.last().isPresent()) {
                bounds.remarkOnTransactions().ifPresent(acceptsOpenEnd ? printer::warn : printer::warnOfFlaw);
            }
            checkFormerTable(scan);
            filter.flaws().forEach(printer::warnOfFlaw);
            filter.remark().ifPresent(printer::warn);
            if (printed > 0 && !layout.missedFields().isEmpty()) {
                printer.warn(
                        "no record has these fields of " + (layout instanceof CsvLayout ? "--columns: " : "--format: ")
                                + String.join(" ", layout.missedFields()) + "; check their names");
            }
            if (!follows || !wantsMore) {
                failIfFlawed();
            }
            return wantsMore;
        } finally {
            printer.showProgress(Optional.empty());
            caveats.forEach(printer::warn);
            printer.flush();
        }
    }

    /** Compaction keeps the present value of each key, but not the value of a former time or offset. */
    private void checkFormerTable(Scan scan) {
        if (takesLatest
                && selection.hasEnd()
                && !selection.stopsEarly()
                && scan.hasMetGap()
                && mayBeCompacted.test(selection.topics().getFirst())) {
            printer.warnOfFlaw("compaction may have removed values that were the newest at the chosen end;"
                    + " --stop-early accepts the remaining records");
        }
    }

    private void failIfFlawed() {
        if (printer.isFlawed() || decoder.hasDoubt()) {
            throw new FailedException("the output is incomplete or may be wrong, as the warnings above tell");
        }
    }

    private Source sourceOf(Scan scan, Bounds bounds) {
        Map<TopicPartition, Range> chosen = bounds.ranges();
        List<KeyLookup> lookups = lookupsIn(chosen);
        Map<TopicPartition, Range> ranges = lookups.isEmpty() ? chosen : rangesOfKey(scan, lookups);
        if (filter.isSearch() || takesLatest || layout instanceof CsvLayout) {
            printer.showProgress(
                    Optional.of(() -> String.format(Locale.ROOT, "%,d records searched", filter.searched())));
        }
        if (takesLatest) {
            return latestOf(scan, bounds, ranges, lookups.stream().findFirst());
        }
        lookups.forEach(KeyLookup::tellIfMissing);
        lookups.forEach(lookup -> lookup.caveat().ifPresent(caveats::add));
        if (selection.last().isPresent() && !ranges.isEmpty()) {
            return visitor ->
                    new LastRecords(scan, bounds, ranges, selection.last().getAsInt()).read(filter, visitor);
        }
        boolean mergesByTime = filter.key().isPresent()
                ? ranges.size() > 1
                : printsKeys && TimeOrder.isNeeded(scan, ranges, partitionCounts);
        return mergesByTime
                ? visitor -> new TimeOrder(scan, ranges, filter).read(visitor)
                : visitor ->
                        scan.read(ranges, record -> filter.test(record) ? visitor.visit(record) : Scan.Next.RECORD);
    }

    private Source latestOf(Scan scan, Bounds bounds, Map<TopicPartition, Range> ranges, Optional<KeyLookup> lookup) {
        var latest = new LatestRecords(
                scan, filter, decoder, printer, Runtime.getRuntime().maxMemory());
        latest.find(
                ranges,
                newestMs -> lookup.map(key -> key.rivalsFrom(newestMs, bounds)).orElse(Map.of()),
                bounds.tail());
        // The records that were written during the lookup may have the key.
        if (!latest.hasMetKey()) {
            lookup.ifPresent(KeyLookup::tellIfMissing);
        }
        return latest;
    }

    /** Returns a lookup for each topic, or none if no key is wanted. */
    private List<KeyLookup> lookupsIn(Map<TopicPartition, Range> ranges) {
        if (filter.key().isEmpty() || selection.last().orElse(1) == 0) {
            return List.of();
        }
        return selection.topics().stream()
                .map(topic -> new KeyLookup(filter.key().get(), topic, partitionCounts.get(topic), ranges, printer))
                .toList();
    }

    private Map<TopicPartition, Range> rangesOfKey(Scan scan, List<KeyLookup> lookups) {
        printer.showProgress(Optional.of(() -> "searching for the key"));
        Map<TopicPartition, Range> found = new HashMap<>();
        for (KeyLookup lookup : lookups) {
            found.putAll(
                    searchesAll ? lookup.inAllPartitions(scan) : lookup.inLikelyPartitions(scan, sampler.orElse(scan)));
        }
        return found;
    }

    /** Prints new records, also those of new partitions, until the count is reached. */
    void follow(Consumer<byte[], byte[]> consumer, TopicIds ids) {
        Scan scan = new Scan(consumer, printer);
        scan.add(beyondEnds);
        long lookAtNanos = System.nanoTime() + LOOK_EVERY.toNanos();
        Scan.Visitor visitor = record -> {
            ids.checkIfDue(true);
            return filter.test(record) ? print(record) : Scan.Next.RECORD;
        };
        try {
            while (scan.poll(visitor)) {
                ids.checkIfDue(false);
                if (System.nanoTime() - lookAtNanos >= 0) {
                    selection.topics().forEach(topic -> addNewPartitions(consumer, topic, scan));
                    lookAtNanos = System.nanoTime() + LOOK_EVERY.toNanos();
                }
            }
            failIfFlawed();
        } finally {
            printer.flush();
        }
    }

    private void addNewPartitions(Consumer<byte[], byte[]> consumer, String topic, Scan scan) {
        int count;
        try {
            count = consumer.partitionsFor(topic, LOOK_EVERY).size();
        } catch (TimeoutException brokersAreDown) {
            return;
        }
        if (count == 0) {
            throw new FailedException("the topic '" + topic + "' was deleted");
        }
        int known = partitionCounts.get(topic);
        partitionCounts.put(topic, Math.max(known, count));
        selection.partitionsOf(topic, count).stream()
                .filter(partition -> partition.partition() >= known)
                .forEach(partition -> scan.add(Map.of(partition, new Range(0, Long.MAX_VALUE))));
    }

    private Scan.Next print(ConsumerRecord<byte[], byte[]> record) {
        lossCheck.accept(record);
        printer.print(record, layout);
        printed++;
        return printed < countMax ? Scan.Next.RECORD : Scan.Next.STOP;
    }
}
