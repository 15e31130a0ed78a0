package io.ottla.bench.soak.check;

/** The lines that tell the outcome of a transaction. Each is 0 if there is no such event. */
final class Transaction {
    long committingLine;
    long committedLine;

    /** The first read of one of its records. */
    long readLine;

    /** The line that proves the commit. */
    long proofLine() {
        return committingLine == 0 ? 0 : readLine > 0 ? readLine : committedLine;
    }
}
