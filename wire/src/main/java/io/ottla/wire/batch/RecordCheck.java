package io.ottla.wire.batch;

/** A rule for the content of records, which {@link BatchAdmission} applies while it reads a batch. */
public interface RecordCheck {
    /** Returns null for a valid record, or else the rest of a sentence that begins with "record 7". */
    String faultOf(RecordView record);
}
