package io.ottla.compat.batches;

import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/**
 * The result of one batch at one broker.
 *
 * @param java the line of that {@link ReaderProcess}; empty if the batch was refused
 * @param librdkafka likewise
 */
record Outcome(Errors verdict, String java, String librdkafka) {
    static Outcome refused(Errors error) {
        return new Outcome(error, "", "");
    }

    /** Returns a line such as "Kafka: UNKNOWN_SERVER_ERROR Ottla: stored, Java fails", unless all is as it must be. */
    static Optional<String> difference(Outcome kafka, Outcome ottla) {
        boolean hasOtherRecords = kafka.isReadByJava() && ottla.isReadByJava() && !kafka.java.equals(ottla.java);
        if (kafka.verdict == ottla.verdict && ottla.readerFaults().isEmpty() && !hasOtherRecords) {
            return Optional.empty();
        }
        return Optional.of("Kafka: " + kafka + " Ottla: " + ottla + (hasOtherRecords ? ", with other records" : ""));
    }

    private boolean isReadByJava() {
        return verdict == Errors.NONE && !java.equals(ReaderProcess.UNREADABLE);
    }

    private String readerFaults() {
        String ofJava = java.equals(ReaderProcess.UNREADABLE) ? ", Java fails" : "";
        if (librdkafka.equals(ReaderProcess.UNREADABLE)) {
            return ofJava + ", librdkafka fails";
        }
        return isReadByJava() && !java.equals(librdkafka) ? ", the readers disagree" : ofJava;
    }

    @Override
    public String toString() {
        return verdict == Errors.NONE ? "stored" + readerFaults() : verdict.name();
    }
}
