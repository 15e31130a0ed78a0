package io.ottla.tools.read;

import io.ottla.broker.text.option.Arguments;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.scan.Range;
import io.ottla.tools.scan.Scan;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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
    private final java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> lossCheck;
    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private Map<TopicPartition, Range> beyondEnds = Map.of();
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
        String template =
                options.value(ReadOptions.FORMAT).orElse(options.has(ReadOptions.KEYS) ? "{key}\t{value}" : "{value}");
        this.layout = options.has(ReadOptions.JSON)
                ? Layout.json(decoder, partitionCounts, screen)
                : new Template(template, !options.has(ReadOptions.NO_NEWLINE), decoder, screen, ZoneId.systemDefault());
        this.printsKeys = options.has(ReadOptions.JSON) || template.contains("{key");
        Losses losses = new Losses(decoder, printer);
        if (options.has(ReadOptions.JSON)) {
            lossCheck = losses::checkJson;
        } else if (screen.isPresent() || options.has(ReadOptions.FORMAT) || options.has(ReadOptions.NO_NEWLINE)) {
            lossCheck = record -> {};
        } else {
            lossCheck = options.has(ReadOptions.KEYS) ? losses::checkKeyAndValue : losses::checkValue;
        }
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
        if (filter.isSearch()) {
            printer.showProgress(
                    Optional.of(() -> String.format(Locale.ROOT, "%,d records searched", filter.searched())));
        }
        Scan scan = new Scan(consumer, printer);
        try {
            boolean wantsMore = read(scan, bounds);
            printer.flush();
            if (wantsMore || selection.last().isPresent()) {
                bounds.remarkOnTransactions().ifPresent(acceptsOpenEnd ? printer::warn : printer::warnOfFlaw);
            }
            filter.flaws().forEach(printer::warnOfFlaw);
            filter.remark().ifPresent(printer::warn);
            if (printed > 0 && !layout.missedFields().isEmpty()) {
                printer.warn("no record has these fields of --format: " + String.join(" ", layout.missedFields())
                        + "; check their names");
            }
            if (!follows || !wantsMore) {
                failIfFlawed();
            }
            return wantsMore;
        } finally {
            printer.showProgress(Optional.empty());
            printer.flush();
        }
    }

    private void failIfFlawed() {
        if (printer.isFlawed() || decoder.hasDoubt()) {
            throw new FailedException("the output is incomplete or may be wrong, as the warnings above tell");
        }
    }

    private boolean read(Scan scan, Bounds bounds) {
        Map<TopicPartition, Range> ranges = bounds.ranges();
        if (selection.last().isPresent()) {
            return new LastRecords(scan, bounds, ranges, selection.last().getAsInt()).read(filter, this::print);
        }
        boolean mergesByTime = printsKeys && TimeOrder.isNeeded(scan, ranges, partitionCounts);
        return mergesByTime
                ? new TimeOrder(scan, ranges, filter).read(this::print)
                : scan.read(ranges, this::printIfChosen);
    }

    /** Prints new records, also those of new partitions, until the count is reached. */
    void follow(Consumer<byte[], byte[]> consumer, TopicIds ids) {
        Scan scan = new Scan(consumer, printer);
        scan.add(beyondEnds);
        long lookAtNanos = System.nanoTime() + LOOK_EVERY.toNanos();
        Scan.Visitor visitor = record -> {
            ids.checkIfDue(true);
            return printIfChosen(record);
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

    private Scan.Next printIfChosen(ConsumerRecord<byte[], byte[]> record) {
        return filter.test(record) ? print(record) : Scan.Next.RECORD;
    }

    private Scan.Next print(ConsumerRecord<byte[], byte[]> record) {
        lossCheck.accept(record);
        printer.print(record, layout);
        printed++;
        return printed < countMax ? Scan.Next.RECORD : Scan.Next.STOP;
    }
}
