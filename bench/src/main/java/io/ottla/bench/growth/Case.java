package io.ottla.bench.growth;

/**
 * One timed use of a route or a command.
 *
 * @param subject as {@link Offer} names it, such as {@code GET topics/NAME} or {@code groups describe}
 * @param variant tells the cases of one subject apart; may be empty
 */
record Case(String subject, String variant, Setup setup) {
    /** The timed part. Throws an exception if the product does not do its work. */
    interface Job {
        void run() throws Exception;
    }

    /** A job that asks no node, so that the idle nodes do not count. */
    interface Offline extends Job {}

    /** Makes all that the job needs. It is not timed, and comes anew before each run of the job. */
    interface Setup {
        Job at(Site site) throws Exception;
    }

    Case(String subject, Setup setup) {
        this(subject, "", setup);
    }

    String name() {
        return variant.isEmpty() ? subject : subject + ", " + variant;
    }
}
