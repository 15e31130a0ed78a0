package io.ottla.broker.monitoring.telemetry;

import static com.google.protobuf.WireFormat.WIRETYPE_FIXED64;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the gauges and sums of OpenTelemetry's {@code MetricsData}, and skips all else. Generated classes would build
 * an object for each two bytes of a payload before any limit applies, and would fit only some versions of Protobuf.
 *
 * <pre>
 *   MetricsData ─ ResourceMetrics ┬ Resource ─ KeyValue ─ AnyValue
 *                                 └ ScopeMetrics ─ Metric ─ Gauge or Sum ─ NumberDataPoint ─ KeyValue ─ AnyValue
 * </pre>
 */
final class OtlpReader {
    /** Further attributes of a point or of the resource are skipped. */
    private static final int ATTRIBUTES_MAX = 16;

    // The tags of fields: their numbers in metrics.proto, resource.proto and common.proto, and their wire types.
    private static final int RESOURCE_METRICS = (1 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int RESOURCE = (1 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int RESOURCE_ATTRIBUTE = (1 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int SCOPE_METRICS = (2 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int METRIC = (2 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int METRIC_NAME = (1 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int GAUGE = (5 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int SUM = (7 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int SUM_TEMPORALITY = (2 << 3) | WIRETYPE_VARINT;
    private static final int SUM_IS_MONOTONIC = (3 << 3) | WIRETYPE_VARINT;
    private static final int POINT = (1 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int POINT_DOUBLE = (4 << 3) | WIRETYPE_FIXED64;
    private static final int POINT_INTEGER = (6 << 3) | WIRETYPE_FIXED64;
    private static final int POINT_ATTRIBUTE = (7 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int KEY = (1 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int VALUE = (2 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int VALUE_STRING = (1 << 3) | WIRETYPE_LENGTH_DELIMITED;
    private static final int VALUE_BOOLEAN = (2 << 3) | WIRETYPE_VARINT;
    private static final int VALUE_INTEGER = (3 << 3) | WIRETYPE_VARINT;
    private static final int VALUE_DOUBLE = (4 << 3) | WIRETYPE_FIXED64;

    private static final int TEMPORALITY_DELTA = 1;

    private final CodedInputStream in;
    private final Map<String, String> resource = new LinkedHashMap<>();
    private final List<Payload.Point> points = new ArrayList<>();
    private int pointsLeftOut;

    /** Reads or skips one field of a message. */
    @FunctionalInterface
    private interface Field {
        void read(int tag) throws IOException;
    }

    private OtlpReader(byte[] bytes) {
        in = CodedInputStream.newInstance(bytes);
    }

    /** @throws IOException when the bytes are no message of Protobuf */
    static Payload read(byte[] bytes) throws IOException {
        OtlpReader reader = new OtlpReader(bytes);
        reader.fields(reader::dataField);
        return new Payload(reader.resource, reader.points, reader.pointsLeftOut);
    }

    private void dataField(int tag) throws IOException {
        if (tag == RESOURCE_METRICS) {
            message(this::resourceMetricsField);
        } else {
            skip(tag);
        }
    }

    private void resourceMetricsField(int tag) throws IOException {
        switch (tag) {
            case RESOURCE -> message(this::resourceField);
            case SCOPE_METRICS -> message(this::scopeMetricsField);
            default -> skip(tag);
        }
    }

    private void resourceField(int tag) throws IOException {
        if (tag == RESOURCE_ATTRIBUTE) {
            new Attribute().readInto(resource);
        } else {
            skip(tag);
        }
    }

    private void scopeMetricsField(int tag) throws IOException {
        if (tag == METRIC) {
            new Metric().read();
        } else {
            skip(tag);
        }
    }

    /** Reads a message that is the value of a field. */
    private void message(Field field) throws IOException {
        int outerLimit = in.pushLimit(in.readRawVarint32());
        fields(field);
        in.popLimit(outerLimit);
    }

    private void fields(Field field) throws IOException {
        while (!in.isAtEnd()) {
            field.read(in.readTag());
        }
    }

    private void skip(int tag) throws IOException {
        if (!in.skipField(tag)) {
            throw new IOException("a group of fields ends that has not begun");
        }
    }

    /** Fields come in any order, so the points of a metric are complete only at its end. */
    private final class Metric {
        private final List<DataPoint> data = new ArrayList<>();
        private String name = "";
        private boolean isMonotonic;
        private boolean isDelta;

        void read() throws IOException {
            message(this::field);
            for (DataPoint point : data) {
                points.add(new Payload.Point(name, point.attributes, point.value, isMonotonic, isDelta));
            }
        }

        private void field(int tag) throws IOException {
            switch (tag) {
                case METRIC_NAME -> name = in.readString();
                case GAUGE, SUM -> message(this::gaugeOrSumField);
                default -> skip(tag);
            }
        }

        private void gaugeOrSumField(int tag) throws IOException {
            switch (tag) {
                case POINT -> readPoint();
                case SUM_TEMPORALITY -> isDelta = in.readEnum() == TEMPORALITY_DELTA;
                case SUM_IS_MONOTONIC -> isMonotonic = in.readBool();
                default -> skip(tag);
            }
        }

        private void readPoint() throws IOException {
            if (points.size() + data.size() < Payload.POINTS_MAX) {
                DataPoint point = new DataPoint();
                message(point::field);
                data.add(point);
            } else {
                pointsLeftOut++;
                skip(POINT);
            }
        }
    }

    private final class DataPoint {
        private final Map<String, String> attributes = new LinkedHashMap<>();
        private double value = Double.NaN;

        void field(int tag) throws IOException {
            switch (tag) {
                case POINT_DOUBLE -> value = in.readDouble();
                case POINT_INTEGER -> value = (double) in.readSFixed64();
                case POINT_ATTRIBUTE -> new Attribute().readInto(attributes);
                default -> skip(tag);
            }
        }
    }

    private final class Attribute {
        private String key = "";
        private String value = "";

        void readInto(Map<String, String> attributes) throws IOException {
            message(this::field);
            if (attributes.size() < ATTRIBUTES_MAX) {
                attributes.put(key, value);
            }
        }

        private void field(int tag) throws IOException {
            switch (tag) {
                case KEY -> key = in.readString();
                case VALUE -> message(this::valueField);
                default -> skip(tag);
            }
        }

        private void valueField(int tag) throws IOException {
            switch (tag) {
                case VALUE_STRING -> value = in.readString();
                case VALUE_BOOLEAN -> value = Boolean.toString(in.readBool());
                case VALUE_INTEGER -> value = Long.toString(in.readInt64());
                case VALUE_DOUBLE -> value = Double.toString(in.readDouble());
                default -> skip(tag);
            }
        }
    }
}
