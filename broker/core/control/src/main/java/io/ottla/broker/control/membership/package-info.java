/**
 * The broker's membership in its cluster: the broker registers with the controller, sends heartbeats, reports the
 * folders of its replicas, and asks to stop.
 *
 * <h2>A controlled shutdown</h2>
 *
 * The controller first moves the broker's leaderships. The broker then goes on serving for a grace period, so that busy
 * clients get {@code NOT_LEADER_OR_FOLLOWER} or {@code NOT_COORDINATOR}. For example, aiokafka looks for a new
 * transaction coordinator only after that error. There is no grace period if the broker led no partition, or if no
 * other broker is active.
 *
 * <h2>Disks that hang</h2>
 *
 * A failing device or a lost network volume can block calls without an error, while the heartbeats go on.
 * {@code HungDisks} then tells the other brokers, which probe their own disks. The broker asks to be fenced if healthy
 * brokers can serve all its partitions with {@code min.insync.replicas}. It refuses clients only once it is known to be
 * fenced. If all disks hang, all brokers stay, and serve the requests that need no disk.
 */
package io.ottla.broker.control.membership;
