/**
 * Lists the dead letters of a topic, and replays them. The command and the console run this code as clients, with their
 * user's rights. A broker loads none of it.
 *
 * <pre>
 *   LetterWalk ──► Choice ──┬──► ErrorGroups                                      list
 *       │                   └──► Router ──► Originals                             plan
 *       │                          └──────► LetterSender ──► TransactionalWriter  replay
 *   CommittedReader                              └──► ProgressTopic ──► Progress
 * </pre>
 *
 * <p><b>Each letter is sent once.</b> {@code Progress} has a bit for each replayed letter, so it is exact whatever the
 * conditions were. A transaction commits the records together with their bits. All replays of a topic have the same
 * transactional id, and read the progress only after they have fenced the one before.
 *
 * <p><b>Headers are untrusted.</b> Any producer can write a letter that names any topic. So {@code Router} writes or
 * reads such a topic only if the user has confirmed its name.
 */
package io.ottla.broker.letters;
