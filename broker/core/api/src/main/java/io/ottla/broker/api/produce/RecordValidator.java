package io.ottla.broker.api.produce;

import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.RecordCheck;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A hook of Produce: checks the keys and values of records before their batch is appended. The schema registry uses it.
 * Any thread may call a validator.
 */
public interface RecordValidator {
    /** Tells if the records of this topic are checked. Called for each batch. */
    boolean appliesTo(TopicSettings topic);

    /** Tells if the check is quick enough for an I/O loop. Otherwise, the whole request goes to another thread. */
    boolean isQuickFor(TopicSettings topic);

    /** Begins the validation of one request. */
    Validation begin();

    /** The validation of one request. For use by one thread at a time. */
    interface Validation {
        /**
         * Decides on one batch.
         *
         * @param admit runs all checks of the batch, and the given check for each record
         */
        Admission decide(TopicPartition target, TopicSettings topic, Function<RecordCheck, Admission> admit);

        /** Tells if a batch was refused only because the validator's knowledge may be out of date. */
        boolean hasUndecided();

        /** Completes with a fresh validation that is up to date. Produce then checks the request again. */
        CompletableFuture<? extends Validation> catchUp();

        /** Makes the decisions final. Called once, before the request's batches are appended. */
        void conclude();
    }
}
