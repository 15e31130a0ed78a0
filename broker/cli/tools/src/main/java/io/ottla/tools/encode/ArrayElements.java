package io.ottla.tools.encode;

import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonSource;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Lines;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.exc.JacksonIOException;

/** Reads the elements of JSON arrays as they arrive, each as one line. Numbers keep their digits. */
final class ArrayElements {
    private final Lines lines;
    private final int lengthMax;
    private final JsonParser parser;
    private long lineNumber;
    private long count;

    /** @param firstLine the last one that {@code lines} has returned */
    ArrayElements(Lines lines, String firstLine, int lengthMax) {
        this.lines = lines;
        this.lengthMax = lengthMax;
        this.parser = JsonSource.PARSERS.createParser(ObjectReadContext.empty(), new Text(firstLine));
    }

    /** The line at which the last element begins, or that is malformed. */
    long lineNumber() {
        return lineNumber;
    }

    /** Empty at the end. */
    Optional<String> next() throws IOException {
        try {
            while (true) {
                boolean isOutside = parser.streamReadContext().inRoot();
                JsonToken token = parser.nextToken();
                lineNumber = lines.number();
                if (token == null) {
                    return Optional.empty();
                }
                if (isOutside && token != JsonToken.START_ARRAY) {
                    throw new FailedException("it has JSON outside of an array");
                }
                if (!isOutside && token != JsonToken.END_ARRAY) {
                    return Optional.of(element());
                }
            }
        } catch (JacksonIOException unreadable) {
            throw unreadable.getCause();
        } catch (JacksonException malformed) {
            lineNumber = lines.number();
            throw new FailedException("the array is no valid JSON after " + Words.some(count, "element") + ": "
                    + malformed.getOriginalMessage().split(" \\(start marker|: enable `| \\(for |\n", 2)[0]);
        }
    }

    private String element() {
        StringWriter text = new StringWriter();
        try (JsonGenerator copy = JsonSource.PARSERS.createGenerator(ObjectWriteContext.empty(), text)) {
            do {
                if (parser.currentToken().isNumeric()) {
                    copy.writeNumber(parser.getString());
                } else {
                    copy.copyCurrentEvent(parser);
                }
                if (text.getBuffer().length() > lengthMax) {
                    throw new FailedException("an element has more than " + lengthMax + " characters");
                }
            } while (!copy.streamWriteContext().inRoot() && parser.nextToken() != null);
        }
        count++;
        return text.toString();
    }

    /** Gives the parser one line at a time, so that the last line read is the one of its token. */
    private final class Text extends Reader {
        private Reader line;

        Text(String firstLine) {
            line = new StringReader(firstLine + "\n");
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int read = line.read(buffer, offset, length);
            if (read < 0) {
                line = new StringReader(lines.next().map(next -> next + "\n").orElse(""));
                read = line.read(buffer, offset, length);
            }
            return read;
        }

        @Override
        public void close() {}
    }
}
