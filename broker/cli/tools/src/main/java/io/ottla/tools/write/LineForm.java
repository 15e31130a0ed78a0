package io.ottla.tools.write;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.csv.CsvInput;
import io.ottla.tools.encode.Doubts;
import io.ottla.tools.encode.Draft;
import io.ottla.tools.encode.Input;
import io.ottla.tools.encode.RecordJson;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Tells what the lines of {@code ottla write} stand for. Without an option, the first line decides for all. So a broken
 * line among records in JSON is an error, and never becomes a value.
 */
final class LineForm implements Input.Form {
    private static final Pattern PRINTED_START =
            Pattern.compile("\\s*\\{\"topic\":\"[^\"]*\",\"partition\":\\d+,\"offset\":");

    private static final Pattern ARRAY_OF_OBJECTS = Pattern.compile("\\s*+\\[\\s*+([{\\]]|$)");
    private static final String REMEDY_FOR_MIXED_LINES =
            "Remove all lines that are no records, or add --plain to store each line as a value";

    private enum Shape {
        UNKNOWN,
        PLAIN,
        RECORDS
    }

    private final Optional<String> keySeparator;
    private final boolean hasTombstones;
    private final boolean encodes;
    private final boolean readsFile;
    private final boolean readsJsonFile;
    private final boolean keepsTimestamps;
    private final BooleanSupplier hasSchemaOfObjects;
    private final Doubts doubts;
    private final Consumer<String> warnings;
    private final Set<String> warned = new HashSet<>();
    private Shape shape;
    private boolean isArray;
    private boolean isGuessed;
    private boolean hasFormerLines;

    LineForm(Arguments options, BooleanSupplier hasSchemaOfObjects, Doubts doubts, Consumer<String> warnings) {
        this.hasSchemaOfObjects = hasSchemaOfObjects;
        this.isArray = options.has(WriteOptions.ARRAY);
        for (Option<?> other :
                List.of(WriteOptions.WHOLE, WriteOptions.KEYS, WriteOptions.KEY_SEPARATOR, WriteOptions.TOMBSTONES)) {
            options.refuseTogether(WriteOptions.ARRAY, other);
        }
        this.warnings = warnings;
        this.doubts = doubts;
        options.refuseTogether(WriteOptions.JSON, WriteOptions.PLAIN);
        options.refuseTogether(WriteOptions.JSON, WriteOptions.WHOLE, WriteOptions.KEYS, WriteOptions.TOMBSTONES);
        options.refuseTogether(
                WriteOptions.JSON, WriteOptions.WHOLE, WriteOptions.KEY_SEPARATOR, WriteOptions.TOMBSTONES);
        options.refuseTogether(WriteOptions.KEY, WriteOptions.KEYS, WriteOptions.TOMBSTONES);
        options.refuseTogether(WriteOptions.KEY, WriteOptions.KEY_SEPARATOR);
        keySeparator = options.value(WriteOptions.KEY_SEPARATOR)
                .map(text -> text.replace("\\t", "\t"))
                .or(() -> options.has(WriteOptions.KEYS) ? Optional.of("\t") : Optional.empty());
        hasTombstones = options.has(WriteOptions.TOMBSTONES);
        encodes = options.has(AddedOptions.ENCODE);
        keepsTimestamps = !options.has(WriteOptions.NEW_TIMESTAMPS);
        readsFile =
                options.operands().size() > 1 && !options.operands().getLast().equals("-");
        readsJsonFile = readsFile && options.operands().getLast().matches("(?is).*\\.json");
        if (options.has(WriteOptions.JSON)) {
            shape = Shape.RECORDS;
        } else {
            shape = options.has(WriteOptions.PLAIN) || hasTombstones || keySeparator.isPresent()
                    ? Shape.PLAIN
                    : Shape.UNKNOWN;
        }
    }

    /** A line that is a whole array may be one of many values, so a pipe's first line does not tell. */
    @Override
    public boolean isArray(String firstLine, Input.Extent extent) {
        if (isArray
                || shape == Shape.PLAIN
                || !ARRAY_OF_OBJECTS.matcher(firstLine).lookingAt()) {
            return isArray;
        }
        if (shape == Shape.RECORDS || isPrinted(firstLine.strip().substring(1))) {
            isArray = true;
        } else if (encodes) {
            isArray = hasSchemaOfObjects.getAsBoolean();
        } else {
            isArray = extent == Input.Extent.UNFINISHED || (extent == Input.Extent.ALONE && readsFile);
            if (!isArray && extent == Input.Extent.ALONE) {
                warnings.accept("this array is one value; with --array, each of its elements is a record");
            }
        }
        return isArray;
    }

    @Override
    public void begin(String firstLine, String following) {
        if (shape == Shape.UNKNOWN) {
            isGuessed = true;
            shape = guess(firstLine);
            if (shape == Shape.PLAIN && following.lines().anyMatch(LineForm::isPrinted)) {
                throw new FailedException("it is no record, but records follow. " + REMEDY_FOR_MIXED_LINES);
            }
            if (shape == Shape.PLAIN && CsvInput.looksLikeCsv(firstLine, following)) {
                warnings.accept("the first line looks like the titles of CSV, but each line is stored as one value."
                        + " --csv makes each row a JSON object, and --plain ends this warning");
            }
        }
    }

    private static boolean isPrinted(String line) {
        return PRINTED_START.matcher(line).lookingAt();
    }

    /** A record as JSON is refused if it is truncated. Many editors save a file without the last line end. */
    @Override
    public void endWithinLine(long lineNumber) {
        if (shape == Shape.PLAIN && !readsFile) {
            warnings.accept("line " + lineNumber + " has no line end. If the program before the pipe has failed,"
                    + " the last record may be truncated");
        }
    }

    @Override
    public boolean spansLines(String firstLine) {
        return shape == Shape.RECORDS ? !isGuessed : encodes && !hasTombstones && keySeparator.isEmpty();
    }

    private Shape guess(String line) {
        if (RecordJson.isTakenAsRecord(line) || isPrinted(line)) {
            return Shape.RECORDS;
        }
        if (!encodes && line.strip().equals("{")) {
            throw new FailedException("this JSON has several lines. Add --json if it has records, --whole if it is one"
                    + " value, or --plain to store each line; jq -c makes one line of each value");
        }
        if (readsJsonFile && line.stripLeading().matches("(?s)(```|//|/\\*|#).*")) {
            throw new FailedException(
                    "it is a comment or a mark, and no JSON. Remove it, or add --plain to store each line");
        }
        Optional<RecordJson> object = RecordJson.of(line);
        Set<String> names = object.map(record -> record.members().keySet()).orElse(Set.of());
        boolean isRecord = object.map(KcatLine::translated)
                .filter(RecordJson::hasFormOfRecord)
                .isPresent();
        if (isRecord && (names.contains("key") || names.contains("headers"))) {
            throw new FailedException("it looks like a record. Add --json to take the key, the value and the headers"
                    + (isArray
                            ? " from each element, or --array --plain to store each element"
                            : " from each line, or --plain to store each line")
                    + " as a value");
        }
        return Shape.PLAIN;
    }

    @Override
    public Optional<Draft> draftOf(String text) {
        if (shape == Shape.RECORDS) {
            RecordJson line = RecordJson.required(text);
            if (line.members().containsKey("payload") && text.indexOf('\uFFFD') >= 0) {
                doubts.raise("a line of kcat has U+FFFD, which jq and editors put in place of binary data;"
                        + " 'ottla read --json' keeps all bytes");
            }
            return record(KcatLine.translated(line), text);
        }
        if (isGuessed && isPrinted(text)) {
            throw new FailedException(
                    "it is a record, but the first line was none and was taken as a value. " + REMEDY_FOR_MIXED_LINES);
        }
        if (hasTombstones) {
            return Optional.of(Draft.of(Draft.Text.of(text), Draft.Bytes.NULL));
        }
        if (keySeparator.isEmpty()) {
            return Optional.of(Draft.of(Draft.Bytes.NULL, Draft.Text.of(text)));
        }
        int end = text.indexOf(keySeparator.get());
        if (end < 0) {
            throw new FailedException("it lacks the key's separator " + CompactJson.of(keySeparator.get())
                    + "; correct the line, or name another separator by --key-separator");
        }
        // 'read --keys' prints nothing for a null key. Empty keys would all go to one partition.
        return Optional.of(Draft.of(
                end == 0 ? Draft.Bytes.NULL : Draft.Text.of(text.substring(0, end)),
                Draft.Text.of(text.substring(end + keySeparator.get().length()))));
    }

    private Optional<Draft> record(RecordJson record, String text) {
        if (record.members().containsKey(FormerLine.MARK)) {
            hasFormerLines = true;
            return Optional.of(FormerLine.draftOf(text));
        }
        if (record.members().containsKey("marker")) {
            warnOnce("the markers of transactions are left out");
            return Optional.empty();
        }
        if (record.members().containsKey("transactionOf")) {
            doubts.raise("a record of a transaction would become a plain record, even if the transaction was aborted");
        }
        try {
            Draft draft = record.draft();
            if (keepsTimestamps
                    && draft.timestampMs().filter(LineForm::hasTenDigits).isPresent()) {
                doubts.raise("a timestamp of 10 digits counts as milliseconds, and so lies in 1970. Multiply seconds"
                        + " by 1000, or add --new-timestamps");
            }
            if (keepsTimestamps
                    && record.members().getOrDefault("timestamp", "").startsWith("-")) {
                warnOnce("a record with a negative timestamp, which stands for none, gets the present time");
            }
            return Optional.of(draft);
        } catch (FailedException wrong) {
            boolean mayBeValue = isGuessed && wrong.getMessage().contains("is no field");
            throw mayBeValue
                    ? new FailedException(wrong.getMessage() + "; --plain stores each line as a value")
                    : wrong;
        }
    }

    private static boolean hasTenDigits(long timestamp) {
        return timestamp >= 1_000_000_000L && timestamp < 10_000_000_000L;
    }

    @Override
    public boolean isUnordered() {
        return hasFormerLines;
    }

    private void warnOnce(String warning) {
        if (warned.add(warning)) {
            warnings.accept(warning);
        }
    }
}
