package io.ottla.tools.read;

import io.ottla.broker.text.Times;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.tools.command.TopicPartitions;
import io.ottla.tools.scan.Range;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * The records that the user asks for, apart from conditions on their content.
 *
 * @param partitions empty for all
 * @param last the number of newest records
 * @param stopsEarly true if a partition ends at its first record that is too new, and at an open transaction
 */
record Selection(
        List<String> topics, List<Range> partitions, Range offsets, Range times, OptionalInt last, boolean stopsEarly) {
    /** The search for the last records keeps about 40 bytes for each. */
    private static final int LAST_MAX = 1_000_000;

    static Selection of(Arguments options, ZonedDateTime now) {
        refuseFormsOfKcat(options);
        List<String> topics = options.operands().stream()
                .flatMap(word -> Stream.of(word.split(",", -1)))
                .map(TopicPartitions::checkedName)
                .distinct()
                .toList();
        if (topics.isEmpty()) {
            throw new WrongUseException("name a topic, as in 'ottla read orders --last 10'");
        }
        options.refuseTogether(ReadOptions.LATEST, ReadOptions.LAST);
        options.refuseTogether(ReadOptions.LATEST, ReadOptions.FOLLOW);
        options.refuseTogether(ReadOptions.ALL_PARTITIONS, ReadOptions.PARTITION);
        if (options.has(ReadOptions.LATEST) && topics.size() > 1) {
            throw new WrongUseException("--latest takes one topic");
        }
        Range offsets = options.matching(
                        ReadOptions.OFFSET,
                        "\\d{1,18}(-\\d{1,18})?",
                        "an offset such as 100, or a range such as 100-199")
                .map(text -> text.contains("-") ? rangeOf(text) : new Range(Long.parseLong(text), Long.MAX_VALUE))
                .orElse(Range.ALL);
        Range times = timesOf(options, now);
        if (options.has(ReadOptions.FOLLOW) && (offsets.hasEnd() || times.hasEnd())) {
            throw new WrongUseException("--follow has no end; leave out --follow, or --until and the last offset");
        }
        OptionalLong last = options.count(ReadOptions.LAST);
        if (last.orElse(0) > LAST_MAX) {
            throw new WrongUseException("--last takes at most " + LAST_MAX + "; for more, use --since or --offset");
        }
        return new Selection(
                topics,
                partitionsOf(options),
                offsets,
                times,
                last.stream().mapToInt(Math::toIntExact).findAny(),
                options.has(ReadOptions.STOP_EARLY));
    }

    private static void refuseFormsOfKcat(Arguments options) {
        if (options.has(ReadOptions.FOLLOW) && options.operands().stream().anyMatch(word -> word.contains("%"))) {
            throw new WrongUseException("-f means --follow; for a template, write --format '{key} {value}'");
        }
        String offset = options.value(ReadOptions.OFFSET).orElse("");
        if (offset.matches("-\\d+")) {
            throw new WrongUseException(
                    "--offset counts from the beginning; for the newest records, write --last " + offset.substring(1));
        }
    }

    private static List<Range> partitionsOf(Arguments options) {
        List<Range> partitions = new ArrayList<>();
        for (String list : options.all(ReadOptions.PARTITION)) {
            for (String item : list.split(",", -1)) {
                if (!item.strip().matches("\\d{1,9}(-\\d{1,9})?")) {
                    throw new WrongUseException("--partition takes numbers such as 3 or 0,2-5, and not '" + list + "'");
                }
                partitions.add(rangeOf(item.strip()));
            }
        }
        return partitions;
    }

    /** Reads "5", or "5-9" with both of its ends. */
    private static Range rangeOf(String text) {
        String[] ends = text.split("-", 2);
        Range range = new Range(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]) + 1);
        if (range.isEmpty()) {
            throw new WrongUseException("the range " + text + " ends before it begins");
        }
        return range;
    }

    private static Range timesOf(Arguments options, ZonedDateTime now) {
        Range times = new Range(
                timeOf(options, ReadOptions.SINCE, now).orElse(Long.MIN_VALUE),
                timeOf(options, ReadOptions.UNTIL, now).orElse(Long.MAX_VALUE));
        if (times.isEmpty()) {
            throw new WrongUseException("--since is " + Times.shown(times.from(), now.getZone())
                    + ", which is not before --until, " + Times.shown(times.end(), now.getZone())
                    + "; a date alone means the beginning of that day");
        }
        return times;
    }

    private static Optional<Long> timeOf(Arguments options, Option<String> option, ZonedDateTime now) {
        try {
            return options.value(option).map(text -> Times.parse(option.toString(), text, now));
        } catch (IllegalArgumentException unreadable) {
            throw new WrongUseException(unreadable.getMessage());
        }
    }

    /** True if the user has asked to leave out the records after a time or an offset. */
    boolean hasEnd() {
        return offsets.hasEnd() || times.hasEnd();
    }

    /** Returns the chosen partitions of a topic that has this many. */
    List<TopicPartition> partitionsOf(String topic, int count) {
        return IntStream.range(0, count)
                .filter(number -> partitions.isEmpty() || partitions.stream().anyMatch(range -> range.contains(number)))
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
    }
}
