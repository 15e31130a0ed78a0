/**
 * The controller's thread, and its files on disk.
 *
 * <p>{@link io.ottla.controller.driver.ControllerStart} opens the folder, reads the log and starts the thread of
 * {@link io.ottla.controller.driver.ControllerLoop}. In each turn of the loop, the quorum first processes messages and
 * timeouts. Then the node makes a new image of the cluster's metadata, as leader or as follower:
 *
 * <pre>
 *   leader     inbox ─► decide, stage, apply (one by one) ─► write and sync ─► await the commit ─► publish ─► replies
 *   follower   batches of the leader ─► stage ─► write and sync ─► await the commit ─► read and apply ─► publish
 * </pre>
 *
 * <p>To stage a record is to keep it in memory until the next write. A leader decides each command against an image
 * with all its earlier decisions, even uncommitted ones. It publishes the image and sends the replies only after the
 * commit. For example, brokers delete the files of a topic only after its deletion is committed. A node that loses the
 * leadership refuses its uncommitted commands. All records of a turn share one sync. If this node is the only voter,
 * the sync also commits them.
 *
 * <pre>
 *   ControllerLoop
 *     ├─ Quorum          does what RaftCore asks for: changes quorum-state and the log, sends messages, and fetches
 *     │                  the leader's snapshots
 *     ├─ VoterChanges    while this node leads: adds, removes and updates voters on request
 *     ├─ OwnVote         while it does not lead: asks the leader to correct this node's entry among the voters
 *     ├─ Leadership      while this node leads: MetadataMachine decides, BrokerSessions watch the brokers
 *     ├─ MetadataReplay  while it does not lead: the committed records as read from the log
 *     └─ ImagePublisher  the image of all committed records, and its listeners
 * </pre>
 *
 * <h2>Short turns</h2>
 *
 * Raft, heartbeats and decisions share the thread. If the loss of a zone kept the thread from Raft, the voters would
 * elect another controller. So the work follows the size of a change, and {@code Leadership} does it in short turns.
 * Each turn is committed by itself, and a new controller goes on with the remaining partitions. A heartbeat that
 * changes no partition overtakes waiting commands, so a busy controller fences no healthy broker.
 *
 * <p>Some commands are not divided: a request that creates or deletes many partitions, the failure of a log directory,
 * and the removal of a broker. Only rare commands visit all partitions, such as a change of the cluster's
 * {@code min.insync.replicas}. {@code WidthTest} counts the work of each event at two sizes of a cluster.
 *
 * <h2>Sessions</h2>
 *
 * A suspected broker gives up only the work that others can do. It is fenced if it can leave all its ISRs, and
 * otherwise keeps the rest until its session ends. Brokers whose sessions have all ended, as when a zone is cut off,
 * leave each ISR in one record. A heartbeat within 250 ms of a closed port ends no suspicion, since the heartbeat may
 * have been on its way.
 *
 * <p>A second process with a broker's id waits until that broker has stopped, its port has closed, or its session has
 * ended. After all nodes have ended together, no controller has seen that. So a controller that has just started admits
 * a process with the same log directories and addresses, unless it has heard the old process. If the old process still
 * runs, it takes its id back within its session.
 *
 * <h2>Lost metadata</h2>
 *
 * If most voters have lost their logs, the best remaining log leads, although it may lack the last changes. So producer
 * ids and epochs skip far ahead, and the partitions elect their leaders anew by comparing logs.
 *
 * <p>A controller cannot tell that its log is an old copy, and could help to elect a log that lacks changes. So
 * {@code ottla repair rolled-back} deletes its {@code quorum-state}, and the controller waits like an empty one. With
 * {@code --all-nodes}, the command also writes {@code catching-up} with an offset that no log has. The quorum then goes
 * on as if most logs were lost, since clients and brokers may know later leader epochs.
 */
package io.ottla.controller.driver;
