/**
 * Lets a test cause what is rare in production: lost answers, outages, compaction. This package is the API, and begins
 * at {@link io.ottla.broker.testing.OttlaControl}. The packages below it are internal.
 *
 * <pre>
 *   bed     puts the rest together for the brokers of one process
 *   http    the API as JSON
 *   steer   the calls about topics, groups, transactions and brokers
 *   run     one run of a node, behind a cable that can be cut
 *   fault   changes the answers to chosen requests
 *   call    how a call waits and fails
 * </pre>
 */
package io.ottla.broker.testing;
