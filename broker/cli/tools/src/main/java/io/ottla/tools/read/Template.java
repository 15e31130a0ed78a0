package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.condition.JsonWalk;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.tools.decode.ByteText;
import io.ottla.tools.registry.Part;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** A layout with fields in braces, such as <code>{offset}\t{key}: {value.total}</code>. Other braces are plain text. */
final class Template implements Layout {
    static final String FIELDS = "{topic} {partition} {offset} {timestamp} {time} {key} {value} {headers} {header.NAME}"
            + " {key.FIELD} {value.FIELD}";

    private static final Pattern TOKEN = Pattern.compile("\\{([a-zA-Z][^{}\"]*)}|\\\\([ntr0\\\\{])");
    private static final Pattern FIELD = Pattern.compile("(\\w+)(?:\\.(.+?))?(?::(\\w+))?");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);

    private interface Source {
        /** Returns null if the record lacks the field. */
        byte[] of(ConsumerRecord<byte[], byte[]> record);
    }

    private final List<Layout> pieces = new ArrayList<>();
    private final Set<String> missedFields = new TreeSet<>();
    private final Decoder decoder;
    private final Screen screen;
    private final ZoneId zone;

    /** @param endsLines true to end each record with a line feed, unless the template does so itself */
    Template(String text, boolean endsLines, Decoder decoder, Screen screen, ZoneId zone) {
        this.decoder = decoder;
        this.screen = screen;
        this.zone = zone;
        Matcher token = TOKEN.matcher(text);
        StringBuilder plain = new StringBuilder();
        int at = 0;
        for (; token.find(); at = token.end()) {
            plain.append(text, at, token.start());
            if (token.group(1) == null) {
                plain.append("\n\t\r\0\\{".charAt("ntr0\\{".indexOf(token.group(2))));
            } else {
                addPlain(plain.toString());
                plain.setLength(0);
                pieces.add(field(token.group(1)));
            }
        }
        if (pieces.isEmpty()) {
            throw new WrongUseException(
                    text.equalsIgnoreCase("json")
                            ? "--format takes a template; for JSON, write --json"
                            : "--format has no field; the fields are " + FIELDS);
        }
        String end = plain + text.substring(at);
        addPlain(endsLines && !end.endsWith("\n") ? end + "\n" : end);
    }

    @Override
    public void write(ConsumerRecord<byte[], byte[]> record, ByteText out) {
        for (Layout piece : pieces) {
            piece.write(record, out);
        }
    }

    @Override
    public Set<String> missedFields() {
        return missedFields;
    }

    private void addPlain(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        if (bytes.length > 0) {
            pieces.add((record, out) -> out.add(bytes));
        }
    }

    private Layout field(String text) {
        Matcher field = FIELD.matcher(text);
        if (!field.matches()) {
            throw unknown(text);
        }
        String name = field.group(1);
        String form = field.group(3);
        Source plain = field.group(2) == null ? whole(name, form == null) : inner(name, field.group(2));
        Source source = form == null ? plain : inForm(plain, form);
        if (screen.isPresent()) {
            return (record, out) -> out.add(screen.field(name, source.of(record)));
        }
        return (record, out) -> {
            byte[] bytes = source.of(record);
            if (bytes != null) {
                out.add(bytes);
            }
        };
    }

    private Source whole(String name, boolean decodes) {
        return switch (name) {
            case "topic" -> record -> bytesOf(record.topic());
            case "partition" -> record -> bytesOf(record.partition());
            case "offset" -> record -> bytesOf(record.offset());
            case "timestamp" -> record -> bytesOf(record.timestamp());
            case "time" ->
                record -> bytesOf(
                        TIME.format(Instant.ofEpochMilli(record.timestamp()).atZone(zone)));
            case "key" -> decodes ? record -> decoder.bytes(record, Part.KEY) : ConsumerRecord::key;
            case "value" -> decodes ? record -> decoder.bytes(record, Part.VALUE) : ConsumerRecord::value;
            case "headers" -> Template::headersOf;
            default -> throw unknown(name);
        };
    }

    private Source inner(String name, String path) {
        String field = "{" + name + "." + path + "}";
        missedFields.add(field);
        if (name.equals("header")) {
            return record -> {
                Header header = record.headers().lastHeader(path);
                if (header == null) {
                    return null;
                }
                missedFields.remove(field);
                return header.value();
            };
        }
        Part part = Stream.of(Part.values())
                .filter(each -> each.field().equals(name))
                .findFirst()
                .orElseThrow(() -> unknown(name + "." + path));
        List<String> steps = List.of(path.split("\\.", -1));
        return record -> {
            List<String> found = new ArrayList<>();
            decoder.text(record, part)
                    .ifPresent(json -> JsonWalk.visit(json, steps, (text, isLiteral) -> found.add(text)));
            if (found.isEmpty()) {
                return null;
            }
            missedFields.remove(field);
            return bytesOf(String.join(",", found));
        };
    }

    private static Source inForm(Source source, String form) {
        Function<byte[], Object> shown = switch (form) {
            case "hex" -> HexFormat.of()::formatHex;
            case "base64" -> Base64.getEncoder()::encodeToString;
            case "size" -> bytes -> bytes.length;
            case "int" -> bytes -> bytes.length == 0 || bytes.length > Long.BYTES ? "" : new BigInteger(bytes);
            default -> throw new WrongUseException("--format has no form :" + form + ", but :hex :base64 :size :int");
        };
        return record -> {
            byte[] bytes = source.of(record);
            return bytes == null ? null : bytesOf(shown.apply(bytes));
        };
    }

    private static byte[] headersOf(ConsumerRecord<byte[], byte[]> record) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        String separator = "";
        for (Header header : record.headers()) {
            all.writeBytes(bytesOf(separator + header.key()));
            if (header.value() != null) {
                all.write('=');
                all.writeBytes(header.value());
            }
            separator = ",";
        }
        return all.toByteArray();
    }

    private static byte[] bytesOf(Object value) {
        return value.toString().getBytes(UTF_8);
    }

    private static WrongUseException unknown(String field) {
        return new WrongUseException("--format has no field {" + field + "}; the fields are " + FIELDS);
    }
}
