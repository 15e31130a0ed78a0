package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.placement.KeyOrder;
import io.ottla.broker.text.placement.Partitioner;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.encode.RecordJson;
import io.ottla.tools.registry.Part;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/**
 * Notices output from which {@code ottla write} cannot get the printed fields back. If the output goes straight to that
 * command, the read ends before the first such record. Otherwise, each cause is told once.
 */
final class Losses {
    private static final String REMEDY =
            "; --json keeps each record as it is, and --format prints lines without this check";

    /** The options with which {@code ottla write} splits a line, or is told to store it as it is. */
    private static final Pattern READS_KEYS_ON_PURPOSE = Pattern.compile("--(keys|plain|whole|key-separator(=.*)?)");

    private enum Cause {
        NULL("is null, which a line cannot tell from an empty value"),
        BLANK("is empty or blank, and 'ottla write' skips its line"),
        EMPTY_KEY("is empty, which a line cannot tell from a null key"),
        LINE_BREAK("has a line break, so its record is not one line"),
        TAB("has a tab, which a line cannot tell from the key's end"),
        BYTE_ORDER_MARK("begins with a byte order mark, which 'ottla write' drops"),
        ORDER("follows a record of that key that may be newer, so the key may end with an old value"),
        UNCHECKED("is one too many for the check of the keys' order"),
        RECORD("is itself a record as JSON, so 'ottla write' needs --plain to store it as a value");

        private final String text;

        Cause(String text) {
            this.text = text;
        }
    }

    private final Decoder decoder;
    private final Printer printer;
    private final Set<Cause> told = EnumSet.noneOf(Cause.class);
    private KeyOrder order;
    private boolean hasToldHeader;
    private boolean isFirstLine = true;
    private boolean feedsWriteCommand;

    Losses(Decoder decoder, Printer printer) {
        this.decoder = decoder;
        this.printer = printer;
    }

    /** Kafka's client reads a header's name as UTF-8, and replaces other bytes. */
    void checkJson(ConsumerRecord<byte[], byte[]> record) {
        for (Header header : record.headers()) {
            if (!hasToldHeader && header.key().indexOf('\uFFFD') >= 0) {
                hasToldHeader = true;
                printer.warnOfFlaw("a header's name at offset " + record.offset() + " of " + record.topic() + "-"
                        + record.partition() + " has U+FFFD, which may stand for bytes that are not UTF-8");
            }
        }
    }

    /** For a line with only the value. */
    void checkValue(ConsumerRecord<byte[], byte[]> record) {
        byte[] value = decoder.bytes(record, Part.VALUE);
        boolean isFirst = isFirstLine;
        checkCopy(record, false);
        if (isFirst && value != null && has(value, '{') && RecordJson.isTakenAsRecord(new String(value, UTF_8))) {
            tell(Cause.RECORD, record, Part.VALUE);
        }
        checkStart(record, Part.VALUE, value);
        checkEnd(record, value, true);
    }

    /** For a line with the key, a tab and the value. */
    void checkKeyAndValue(ConsumerRecord<byte[], byte[]> record) {
        checkCopy(record, true);
        checkOrder(record);
        byte[] key = decoder.bytes(record, Part.KEY);
        if (key != null && key.length == 0) {
            tell(Cause.EMPTY_KEY, record, Part.KEY);
        } else if (key != null && (has(key, '\t') || has(key, '\n'))) {
            tell(has(key, '\t') ? Cause.TAB : Cause.LINE_BREAK, record, Part.KEY);
        }
        checkStart(record, Part.KEY, key);
        checkEnd(record, decoder.bytes(record, Part.VALUE), key == null || isBlank(key));
    }

    /** Other programs, such as grep, expect no more than the lines have. */
    private void checkCopy(ConsumerRecord<byte[], byte[]> record, boolean hasKeys) {
        boolean losesKey = !hasKeys && record.key() != null;
        if (isFirstLine) {
            isFirstLine = false;
            List<String> command = printer.writeCommand();
            feedsWriteCommand = !command.isEmpty();
            if (feedsWriteCommand && hasKeys && command.stream().noneMatch(READS_KEYS_ON_PURPOSE.asMatchPredicate())) {
                throw new FailedException("'ottla write' would take each key as a part of its value;"
                        + " add --keys to that command too, or copy by --json");
            }
            if (feedsWriteCommand) {
                printer.warn("these lines give 'ottla write' no " + (hasKeys ? "" : "keys, ")
                        + "headers, timestamps or partitions" + REMEDY);
            }
        }
        if (feedsWriteCommand && (losesKey || record.headers().iterator().hasNext())) {
            throw new FailedException("the copy ends before offset " + record.offset() + " of " + record.topic() + "-"
                    + record.partition() + ", which would lose its " + (losesKey ? "key" : "headers") + REMEDY);
        }
    }

    private void checkOrder(ConsumerRecord<byte[], byte[]> record) {
        if (record.key() == null) {
            return;
        }
        if (order == null) {
            order = new KeyOrder(Runtime.getRuntime().maxMemory());
        }
        long fingerprint =
                Partitioner.fingerprintOf(record.key()) + record.topic().hashCode();
        if (order.isLate(
                fingerprint, record.partition(), record.offset(), record.timestamp(), record.value() == null)) {
            tell(Cause.ORDER, record, Part.KEY);
        }
        order.causeOfMissedKeys().ifPresent(cause -> tell(Cause.UNCHECKED, ", since " + cause, record, Part.KEY));
    }

    private void checkStart(ConsumerRecord<byte[], byte[]> record, Part part, byte[] bytes) {
        if (bytes != null
                && bytes.length > 1
                && bytes[0] < 0
                && HexFormat.of().formatHex(bytes, 0, Math.min(3, bytes.length)).matches("efbbbf|(fffe|feff).*")) {
            tell(Cause.BYTE_ORDER_MARK, record, part);
        }
    }

    private void checkEnd(ConsumerRecord<byte[], byte[]> record, byte[] value, boolean isStartBlank) {
        if (value == null) {
            tell(Cause.NULL, record, Part.VALUE);
        } else if (isStartBlank && isBlank(value)) {
            tell(Cause.BLANK, record, Part.VALUE);
        } else if (has(value, '\n') || (value.length > 0 && value[value.length - 1] == '\r')) {
            tell(Cause.LINE_BREAK, record, Part.VALUE);
        }
    }

    private static boolean isBlank(byte[] bytes) {
        return bytes.length == 0 || (bytes[0] <= ' ' && new String(bytes, UTF_8).isBlank());
    }

    private static boolean has(byte[] bytes, char ascii) {
        for (byte each : bytes) {
            if (each == ascii) {
                return true;
            }
        }
        return false;
    }

    private void tell(Cause cause, ConsumerRecord<byte[], byte[]> record, Part part) {
        tell(cause, "", record, part);
    }

    private void tell(Cause cause, String detail, ConsumerRecord<byte[], byte[]> record, Part part) {
        if (told.add(cause)) {
            String loss = Decoded.placeOf(record, part) + " " + cause.text + detail + REMEDY;
            if (feedsWriteCommand) {
                throw new FailedException(loss);
            }
            printer.warnOfFlaw(loss);
        }
    }
}
