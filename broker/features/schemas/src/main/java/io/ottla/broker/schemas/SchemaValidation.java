package io.ottla.broker.schemas;

import io.ottla.broker.api.produce.RecordValidator;
import io.ottla.broker.data.partition.SchemaRules;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.payload.Framed;
import io.ottla.registry.payload.PayloadCheck;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.RecordCheck;
import io.ottla.wire.batch.RecordView;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Validates the records of one Produce request against one image of the schema registry. For use by one thread at a time.
 *
 * <p>The first image is the one that the node has. A batch with a schema that it lacks is undecided, since another node
 * may just have registered the schema. The request is then checked again, against an image that has caught up. If there
 * is none, undecided batches keep their retriable error.
 */
final class SchemaValidation implements RecordValidator.Validation {
    /** All clients retry after this error, and know that the batch was not appended. */
    static final ErrorCode UNDECIDED = ErrorCode.NOT_ENOUGH_REPLICAS;

    /** Limits the response, since a fault's text is far longer than a small record. Each batch names at least one. */
    static final int FAULTS_MAX = 1_000;

    private static final byte[] KEY_HEADER = Framed.KEY_HEADER.getBytes(StandardCharsets.UTF_8);
    private static final byte[] VALUE_HEADER = Framed.VALUE_HEADER.getBytes(StandardCharsets.UTF_8);

    private final SchemaValidator source;
    private final Registry registry;
    private final boolean hasCaughtUp;
    private int undecidedBatches;
    private int invalidBatches;
    private int faults;

    private SchemaValidation(SchemaValidator source, Registry registry, boolean hasCaughtUp) {
        this.source = source;
        this.registry = registry;
        this.hasCaughtUp = hasCaughtUp;
    }

    static SchemaValidation withKnownSchemas(SchemaValidator source) {
        return new SchemaValidation(source, source.schemas().known(), false);
    }

    /** Completes with a fresh validation, whose image has all schemas that were registered before the call. */
    @Override
    public CompletableFuture<SchemaValidation> catchUp() {
        return source.schemas().catchUp().thenApply(latest -> new SchemaValidation(source, latest, true));
    }

    @Override
    public Admission decide(TopicPartition target, TopicSettings topic, Function<RecordCheck, Admission> admit) {
        BatchCheck check = new BatchCheck(target.topic(), topic);
        Admission admission = admit.apply(check);
        if (check.isUndecided) {
            undecidedBatches++;
            return new Admission.Refused(
                    UNDECIDED,
                    "a record has a schema that the broker does not know, and the topic _schemas cannot be read now",
                    List.of());
        }
        if (check.hasFault
                && admission instanceof Admission.Refused refused
                && !refused.faults().isEmpty()) {
            invalidBatches++;
            // Many clients show only the message of the batch.
            return new Admission.Refused(
                    refused.error(), refused.faults().getFirst().reason(), refused.faults());
        }
        return admission;
    }

    @Override
    public boolean hasUndecided() {
        return undecidedBatches > 0;
    }

    /** Counts the refusals. */
    @Override
    public void conclude() {
        if (invalidBatches > 0 || hasUndecided()) {
            source.invalid().add(invalidBatches);
            source.undecided().add(undecidedBatches);
        }
    }

    /** Checks the records of one batch. */
    private final class BatchCheck implements RecordCheck {
        /** Null if any key will do. */
        private final PayloadCheck keys;
        /** Null if any value will do. */
        private final PayloadCheck values;

        private boolean isUndecided;
        private boolean hasFault;

        BatchCheck(String name, TopicSettings topic) {
            SchemaRules rules = topic.schemas().orElseThrow();
            int bytesMax = topic.batches().batchBytesMax();
            this.keys = checkOf(rules.keys(), name, true, bytesMax);
            this.values = checkOf(rules.values(), name, false, bytesMax);
        }

        private PayloadCheck checkOf(SchemaRules.Depth depth, String topic, boolean isKey, int bytesMax) {
            return switch (depth) {
                case NONE -> null;
                case ID -> new PayloadCheck(registry, SubjectName.ofTopic(topic, isKey), Optional.empty());
                case FULL ->
                    new PayloadCheck(
                            registry,
                            SubjectName.ofTopic(topic, isKey),
                            Optional.of(
                                    new PayloadCheck.Decoding(source.schemas().parser(), bytesMax)));
            };
        }

        @Override
        public String faultOf(RecordView record) {
            if (isUndecided || (hasFault && faults >= FAULTS_MAX)) {
                return null;
            }
            if (keys != null) {
                Optional<PayloadCheck.Fault> fault = keys.check(record.key(), record.header(KEY_HEADER));
                if (fault.isPresent()) {
                    return note(fault.get(), "key", OttlaConfigKeys.KEY_VALIDATION);
                }
            }
            if (values != null) {
                Optional<PayloadCheck.Fault> fault = values.check(record.value(), record.header(VALUE_HEADER));
                if (fault.isPresent()) {
                    return note(fault.get(), "value", OttlaConfigKeys.VALUE_VALIDATION);
                }
            }
            return null;
        }

        private String note(PayloadCheck.Fault fault, String part, String setting) {
            isUndecided = fault.isUnknown() && !hasCaughtUp;
            hasFault = true;
            faults++;
            return "has a " + part + " " + fault.reason() + ". The topic has " + setting;
        }
    }
}
